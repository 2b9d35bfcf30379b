package dev.heddle.akka.persistence;

import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.persistence.AtomicWrite;
import akka.persistence.DeleteMessagesFailure;
import akka.persistence.DeleteMessagesSuccess;
import akka.persistence.JournalProtocol.DeleteMessagesTo;
import akka.persistence.JournalProtocol.LoopMessageSuccess;
import akka.persistence.JournalProtocol.RecoverySuccess;
import akka.persistence.JournalProtocol.ReplayMessages;
import akka.persistence.JournalProtocol.ReplayMessagesFailure;
import akka.persistence.JournalProtocol.ReplayedMessage;
import akka.persistence.JournalProtocol.WriteMessageFailure;
import akka.persistence.JournalProtocol.WriteMessageRejected;
import akka.persistence.JournalProtocol.WriteMessageSuccess;
import akka.persistence.JournalProtocol.WriteMessages;
import akka.persistence.JournalProtocol.WriteMessagesFailed;
import akka.persistence.JournalProtocol.WriteMessagesSuccessful$;
import akka.persistence.Persistence;
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.EventAdapter;
import akka.persistence.journal.EventAdapters;
import akka.persistence.journal.Tagged;
import com.typesafe.config.Config;
import dev.heddle.akka.internal.AddressRef;
import dev.heddle.akka.internal.Conversions;
import dev.heddle.akka.internal.Payloads;
import dev.heddle.akka.internal.PersistenceMessages;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.jvm.machine.ClockCalls;
import dev.heddle.system.journal.Database.Entity;
import dev.heddle.system.journal.StoredEvent;
import dev.heddle.system.journal.StoredObject;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * A journal that keeps events in the simulated database. It implements Akka's journal protocol, and has its circuit
 * breaker.
 *
 * <p>Writes are events in the execution. An actor recovers in one step, unless a fault fails or delays the recovery.
 * A recovery does not wait for a write that has timed out, so that write can commit after it.
 */
final class SimulatedJournal extends AddressRef {
    private static final long serialVersionUID = 1;

    private final transient DatabaseCalls database;
    private final transient ExtendedActorSystem system;
    private final transient Config config;
    private final transient Remark used;
    private final String name;
    private final boolean keepsReferences;

    SimulatedJournal(DatabaseCalls database, ExtendedActorSystem system, String name, Config config) {
        super(system.provider(), system.provider().rootPath().child("system").child(name));
        this.database = database;
        this.system = system;
        this.config = config;
        this.name = name;
        used = Remark.ofUsed(Replacement.JOURNAL, name);
        keepsReferences = config.getString("class").endsWith(".InmemJournal")
                && !(config.hasPath("test-serialization") && config.getBoolean("test-serialization"));
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
        database.uses(used);
        if (message instanceof WriteMessages batch) {
            List<PersistentEnvelope> writes = Conversions.list(batch.messages());
            if (writes.stream().anyMatch(AtomicWrite.class::isInstance)) {
                persist(batch, writes);
            } else {
                database.request("defer", () -> write(batch, writes).run(), cause -> fail(batch, writes, cause));
            }
        } else if (message instanceof ReplayMessages request) {
            database.completeWrites();
            database.recover(new DatabaseRequest("read events", () -> () -> replay(request),
                    cause -> request.persistentActor().tell(new ReplayMessagesFailure(cause), this)), breaker());
        } else if (message instanceof DeleteMessagesTo request) {
            long last = request.toSequenceNr();
            database.request(new DatabaseRequest("delete events to " + last, () -> {
                entity(request.persistenceId()).events.headMap(last, true).clear();
                return () -> request.persistentActor().tell(new DeleteMessagesSuccess(last), this);
            }, cause -> request.persistentActor().tell(new DeleteMessagesFailure(cause, last), this)), breaker());
        } else if (!PersistenceMessages.controlsReplayBatches(message)) {
            throw DatabaseCalls.unknown("journal", message.getClass().getName());
        }
    }

    private SimulatedBreaker breaker() {
        return database.breaker(name, config);
    }

    private static String text(List<PersistentEnvelope> writes) {
        List<Object> payloads = allEvents(writes).stream().map(PersistentRepr::payload).toList();
        return ObjectText.of(payloads.size() == 1 ? payloads.get(0) : payloads);
    }

    private void persist(WriteMessages batch, List<PersistentEnvelope> writes) {
        AtomicBoolean isGivenUp = new AtomicBoolean();
        database.persist(new DatabaseRequest(TaskKind.PERSIST.label(text(writes)), () -> {
            if (isGivenUp.get() && firstTaken(writes).isEmpty()) {
                allEvents(writes).forEach(event -> entity(event.persistenceId()).lateEvents.add(event.sequenceNr()));
            }
            return write(batch, writes);
        }, cause -> {
            isGivenUp.set(true);
            fail(batch, writes, cause);
        }), breaker());
    }

    /** Returns the first event of a batch whose sequence number is taken. */
    private Optional<PersistentRepr> firstTaken(List<PersistentEnvelope> writes) {
        return allEvents(writes).stream()
                .filter(event -> entity(event.persistenceId()).events.containsKey(event.sequenceNr())).findFirst();
    }

    /** Returns the error for an event whose sequence number is taken. */
    private Exception conflictOf(PersistentRepr event) {
        String exists = "event " + event.sequenceNr() + " of " + event.persistenceId() + " already exists; ";
        if (entity(event.persistenceId()).lateEvents.contains(event.sequenceNr())) {
            // No application can avoid this, so it is no more its failure than a lost call is.
            return new IllegalStateException(exists + "a write that had timed out stored it",
                    InjectedException.ofLostCall());
        }
        return new IllegalStateException(exists + "another actor wrote it");
    }

    /** Stores the events of a batch, and returns the code that replies. */
    private Runnable write(WriteMessages batch, List<PersistentEnvelope> writes) {
        Optional<PersistentRepr> taken = firstTaken(writes);
        if (taken.isPresent()) {
            return () -> fail(batch, writes, conflictOf(taken.get()));
        }
        List<Runnable> replies = new ArrayList<>();
        replies.add(() -> batch.persistentActor().tell(WriteMessagesSuccessful$.MODULE$, this));
        for (PersistentEnvelope write : writes) {
            Exception rejected = save(events(write));
            replies.add(() -> answer(batch, write, event -> rejected == null
                    ? new WriteMessageSuccess(event, batch.actorInstanceId())
                    : new WriteMessageRejected(event, rejected, batch.actorInstanceId())));
        }
        return () -> replies.forEach(Runnable::run);
    }

    private void fail(WriteMessages batch, List<PersistentEnvelope> writes, Throwable cause) {
        int count = (int) writes.stream().filter(AtomicWrite.class::isInstance).count();
        batch.persistentActor().tell(failed(cause, count), this);
        writes.forEach(write -> answer(batch, write,
                event -> new WriteMessageFailure(event, cause, batch.actorInstanceId())));
    }

    /** Creates a {@code WriteMessagesFailed}, which has no write count before Akka 2.6.5. */
    private static Object failed(Throwable cause, int count) {
        Constructor<?> constructor = WriteMessagesFailed.class.getConstructors()[0];
        try {
            return constructor.getParameterCount() == 1
                    ? constructor.newInstance(cause)
                    : constructor.newInstance(cause, count);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a " + constructor.getDeclaringClass(), e);
        }
    }

    private void answer(WriteMessages batch, PersistentEnvelope write, Function<PersistentRepr, Object> answer) {
        if (write instanceof AtomicWrite) {
            events(write).forEach(event -> batch.persistentActor().tell(answer.apply(event), event.sender()));
        } else {
            batch.persistentActor().tell(
                    new LoopMessageSuccess(write.payload(), batch.actorInstanceId()), write.sender());
        }
    }

    /**
     * Stores the events of an atomic write: all of them, or none if any cannot be serialized. Returns the failure
     * cause, or null.
     */
    private Exception save(List<PersistentRepr> events) {
        try {
            events.stream().map(this::store).toList().forEach(database.database()::append);
            return null;
        } catch (Exception e) {
            return e;
        }
    }

    private StoredEvent store(PersistentRepr event) {
        EventAdapter adapter = adapters().get(event.payload().getClass());
        String manifest = adapter.manifest(event.payload());
        Object adapted = adapter.toJournal(event.payload());
        Object payload = adapted instanceof Tagged tagged ? tagged.payload() : adapted;
        var header = new StoredEvent.EventHeader(event.persistenceId(), event.sequenceNr(),
                manifest.isEmpty() ? event.manifest() : manifest, event.writerUuid(),
                StoredEvents.HAS_METADATA && event.metadata().isDefined() ? stored(event.metadata().get()) : null);
        return new StoredEvent(database.key(config, event.persistenceId()), header, stored(payload),
                adapted instanceof Tagged tagged ? Set.copyOf(Conversions.list(tagged.tags())) : Set.of(),
                ClockCalls.currentTimeMillis());
    }

    private StoredObject stored(Object object) {
        return keepsReferences ? Payloads.reference(object) : Payloads.serialized(system, object);
    }

    private void replay(ReplayMessages request) {
        ActorRef actor = request.persistentActor();
        Entity entity = entity(request.persistenceId());
        try {
            entity.events.tailMap(request.fromSequenceNr(), true).values().stream()
                    .takeWhile(event -> event.header().sequenceNr() <= request.toSequenceNr())
                    .limit(request.max())
                    .flatMap(event -> StoredEvents.read(event, system, adapters()).stream())
                    .forEach(event -> actor.tell(new ReplayedMessage(event), ActorRef.noSender()));
            actor.tell(new RecoverySuccess(entity.highestSequenceNr), this);
        } catch (Exception e) {
            // Serializers also throw checked exceptions, which Scala does not declare.
            actor.tell(new ReplayMessagesFailure(e), this);
        }
    }

    private EventAdapters adapters() {
        return Persistence.get(system).adaptersFor(this);
    }

    private Entity entity(String persistenceId) {
        return database.database().entity(database.key(config, persistenceId));
    }

    private static List<PersistentRepr> allEvents(List<PersistentEnvelope> writes) {
        return writes.stream().flatMap(write -> events(write).stream()).toList();
    }

    private static List<PersistentRepr> events(PersistentEnvelope write) {
        return write instanceof AtomicWrite atomic ? Conversions.list(atomic.payload()) : List.of();
    }
}
