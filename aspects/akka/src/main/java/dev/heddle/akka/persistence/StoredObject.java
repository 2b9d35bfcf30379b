package dev.heddle.akka.persistence;

import akka.actor.ActorSystem;
import akka.persistence.PersistentRepr;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import java.util.stream.Stream;
import scala.Option;

/**
 * An object in the database, as the application's serializer writes it.
 *
 * @param content the bytes, or the object itself for a journal that keeps references
 */
record StoredObject(int serializer, String manifest, Object content) {
    /** True if events and snapshots can have metadata, as they can since Akka 2.6.9. */
    static final boolean HAS_METADATA =
            Stream.of(PersistentRepr.class.getMethods()).anyMatch(method -> method.getName().equals("withMetadata"));

    /** Returns the serialized value of an option, or null if it has none. */
    static StoredObject optional(ActorSystem system, Option<Object> value) {
        return value.isEmpty() ? null : serialized(system, value.get());
    }

    static StoredObject serialized(ActorSystem system, Object object) {
        Serializer serializer = serialization(system).findSerializerFor(object);
        // Unlike Serializer.toBinary, this tells the serializer the actor system, which it needs for actor references.
        byte[] bytes = serialization(system).serialize(object).get();
        return new StoredObject(serializer.identifier(), Serializers.manifestFor(serializer, object), bytes);
    }

    static StoredObject reference(Object object) {
        return new StoredObject(0, "", object);
    }

    Object read(ActorSystem system) {
        return content instanceof byte[] bytes && serializer != 0
                ? serialization(system).deserialize(bytes, serializer, manifest).get()
                : content;
    }

    private static Serialization serialization(ActorSystem system) {
        return SerializationExtension.get(system);
    }
}
