package dev.heddle.akka.internal;

import akka.actor.ActorSystem;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.system.journal.StoredObject;
import dev.heddle.system.journal.StoredObject.Serialized;
import dev.heddle.system.journal.StoredObject.Unserialized;
import java.util.Optional;
import java.util.function.Supplier;
import scala.util.Try;

/** Conversions between the objects of one process and the form in which other processes receive them. */
public final class Payloads {
    private Payloads() {}

    public static StoredObject serialized(ActorSystem system, Object object) {
        Serialization serialization = SerializationExtension.get(system);
        Serializer serializer = serialization.findSerializerFor(object);
        // Unlike Serializer.toBinary, this gives the serializer the actor system, which it needs for actor references.
        byte[] bytes = serialization.serialize(object).get();
        return written(serializer.identifier(), Serializers.manifestFor(serializer, object), bytes);
    }

    /** Wraps a serializer's output, tagged with the running application version. */
    public static StoredObject written(int serializer, String manifest, byte[] bytes) {
        return new Serialized(serializer, manifest, bytes, runningVersion());
    }

    /** Returns the version of the application that the calling code belongs to. */
    public static AppVersion runningVersion() {
        Endpoint owner = SimulatedThread.currentOwner();
        return owner == null ? AppVersion.ONLY : owner.node().version();
    }

    public static StoredObject reference(Object object) {
        return new Unserialized(object, Payloads.class.getClassLoader());
    }

    /**
     * Deserializes an object with an actor system's classes. Propagates any exception from the serializer.
     *
     * @param name returns the object's name in explanations, such as {@code event 3 of cart-1}
     */
    public static Object read(ActorSystem system, StoredObject stored, Supplier<String> name) {
        if (!(stored instanceof Serialized bytes)) {
            return dereference((Unserialized) stored);
        }
        Try<Object> result = deserialize(system, bytes);
        if (result.isFailure()) {
            StepNotes.note(Note.Kind.LOSS, () -> failure(bytes, name.get()));
        }
        return result.get();
    }

    /** Deserializes an object. Returns empty if the actor system cannot. */
    public static Optional<Object> tryRead(ActorSystem system, Serialized stored) {
        Try<Object> result = deserialize(system, stored);
        return result.isSuccess() ? Optional.ofNullable(result.get()) : Optional.empty();
    }

    private static Try<Object> deserialize(ActorSystem system, Serialized stored) {
        return Try.apply(() -> SerializationExtension.get(system)
                .deserialize(stored.bytes(), stored.serializer(), stored.manifest()).get());
    }

    private static Clause failure(Serialized bytes, String name) {
        return Clause.of("%scannot deserialize %s%s (serializer %s%s)",
                runningVersion() == AppVersion.ONLY ? "" : Clause.of("runs %s, which ", runningVersion().words()), name,
                bytes.writer() == AppVersion.ONLY ? "" : Clause.of(" from %s", bytes.writer().words()),
                bytes.serializer(), bytes.manifest().isEmpty() ? "" : Clause.of(", manifest %s", bytes.manifest()));
    }

    private static Object dereference(Unserialized reference) {
        if (reference.loader() != Payloads.class.getClassLoader()) {
            throw SimulatedThread.current().refuse("read an event written by another version from the in-memory"
                    + " journal, which does not serialize",
                    "set persistence.journal.inmem.test-serialization = on, or"
                            + " configure the application's real journal");
        }
        return reference.object();
    }
}
