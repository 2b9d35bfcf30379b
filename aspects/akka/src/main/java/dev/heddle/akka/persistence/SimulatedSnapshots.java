package dev.heddle.akka.persistence;

import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.persistence.DeleteSnapshotFailure;
import akka.persistence.DeleteSnapshotSuccess;
import akka.persistence.DeleteSnapshotsFailure;
import akka.persistence.DeleteSnapshotsSuccess;
import akka.persistence.SaveSnapshotFailure;
import akka.persistence.SaveSnapshotSuccess;
import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotProtocol.DeleteSnapshot;
import akka.persistence.SnapshotProtocol.DeleteSnapshots;
import akka.persistence.SnapshotProtocol.LoadSnapshot;
import akka.persistence.SnapshotProtocol.LoadSnapshotFailed;
import akka.persistence.SnapshotProtocol.LoadSnapshotResult;
import akka.persistence.SnapshotProtocol.SaveSnapshot;
import akka.persistence.SnapshotSelectionCriteria;
import com.typesafe.config.Config;
import dev.heddle.akka.actor.ExplanationAdvice;
import dev.heddle.akka.internal.AddressRef;
import dev.heddle.akka.internal.Payloads;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.jvm.machine.ClockCalls;
import dev.heddle.system.journal.StoredObject;
import dev.heddle.system.journal.StoredSnapshot;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import scala.Option;

/**
 * A snapshot store that keeps snapshots in the simulated database. It implements Akka's protocol, and has its
 * circuit breaker.
 *
 * <p>As in real stores, a snapshot is serialized when the request arrives, so it contains changes that its actor makes
 * in the meantime.
 */
final class SimulatedSnapshots extends AddressRef {
    private static final long serialVersionUID = 1;

    private final transient DatabaseCalls database;
    private final transient ExtendedActorSystem system;
    private final transient Config config;
    private final transient Remark used;
    private final String name;
    /** False if the application has not configured a store. */
    private final boolean present;

    SimulatedSnapshots(DatabaseCalls database, ExtendedActorSystem system, String name, Config config) {
        super(system.provider(), system.provider().rootPath().child("system").child(name));
        this.database = database;
        this.system = system;
        this.config = config;
        this.name = name;
        used = Remark.ofUsed(Replacement.SNAPSHOT_STORE, name);
        present = !config.getString("class").endsWith(".NoSnapshotStore");
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
        if (present) {
            database.uses(used);
        }
        if (message instanceof LoadSnapshot request) {
            sender.tell(load(request), this);
        } else if (message instanceof SaveSnapshot request) {
            SnapshotMetadata given = request.metadata();
            // Use copy, because it keeps a replica's metadata and also exists in versions without such metadata.
            SnapshotMetadata metadata =
                    given.copy(given.persistenceId(), given.sequenceNr(), ClockCalls.currentTimeMillis());
            request("save snapshot " + metadata.sequenceNr(), sender, () -> {
                snapshots(metadata.persistenceId()).put(metadata.sequenceNr(), store(metadata, request.snapshot()));
                return new SaveSnapshotSuccess(metadata);
            }, cause -> new SaveSnapshotFailure(metadata, cause));
        } else if (message instanceof DeleteSnapshot request) {
            SnapshotMetadata metadata = request.metadata();
            request("delete snapshot " + metadata.sequenceNr(), sender, () -> {
                snapshots(metadata.persistenceId()).remove(metadata.sequenceNr());
                return new DeleteSnapshotSuccess(metadata);
            }, cause -> new DeleteSnapshotFailure(metadata, cause));
        } else if (message instanceof DeleteSnapshots request) {
            SnapshotSelectionCriteria criteria = request.criteria();
            request("delete snapshots to " + criteria.maxSequenceNr(), sender, () -> {
                snapshots(request.persistenceId()).values().removeIf(old -> criteria.matches(metadata(old)));
                return new DeleteSnapshotsSuccess(criteria);
            }, cause -> new DeleteSnapshotsFailure(criteria, cause));
        } else {
            throw DatabaseCalls.unknown("snapshot store", message.getClass().getName());
        }
    }

    private StoredSnapshot store(SnapshotMetadata metadata, Object state) {
        StoredObject replica = StoredEvents.HAS_METADATA && metadata.metadata().isDefined()
                ? Payloads.serialized(system, metadata.metadata().get())
                : null;
        return new StoredSnapshot(metadata.persistenceId(), metadata.sequenceNr(), metadata.timestamp(), replica,
                Payloads.serialized(system, state));
    }

    private static SnapshotMetadata metadata(StoredSnapshot snapshot) {
        return new SnapshotMetadata(snapshot.persistenceId(), snapshot.sequenceNr(), snapshot.millis());
    }

    private SelectedSnapshot read(StoredSnapshot snapshot) {
        Supplier<String> label = () -> "snapshot " + snapshot.sequenceNr() + " of " + snapshot.persistenceId();
        SnapshotMetadata metadata = StoredEvents.HAS_METADATA && snapshot.replica() != null
                ? metadata(snapshot).withMetadata(Payloads.read(system, snapshot.replica(), label))
                : metadata(snapshot);
        return new SelectedSnapshot(metadata, Payloads.read(system, snapshot.state(), label));
    }

    private Object load(LoadSnapshot request) {
        Optional<Throwable> refusal = database.read(database.breaker(name, config));
        if (refusal.isPresent()) {
            return new LoadSnapshotFailed(refusal.get());
        }
        SnapshotSelectionCriteria criteria = request.criteria().limit(request.toSequenceNr());
        try {
            Option<SelectedSnapshot> newest = Option.apply(null);
            for (StoredSnapshot candidate : snapshots(request.persistenceId()).descendingMap().values()) {
                if (criteria.matches(metadata(candidate))) {
                    newest = Option.apply(read(candidate));
                    ExplanationAdvice.onSnapshotLoaded(newest.get().snapshot());
                    break;
                }
            }
            return new LoadSnapshotResult(newest, request.toSequenceNr());
        } catch (Exception e) {
            return new LoadSnapshotFailed(e);
        }
    }

    private void request(String text, ActorRef sender, Supplier<Object> request, Function<Throwable, Object> failure) {
        database.request(new DatabaseRequest(text, () -> {
            Object answer = carryOut(request, failure);
            return () -> sender.tell(answer, this);
        }, cause -> sender.tell(failure.apply(cause), this)), database.breaker(name, config));
    }

    private Object carryOut(Supplier<Object> request, Function<Throwable, Object> failure) {
        if (!present) {
            return failure.apply(new IllegalStateException("no snapshot store is configured"));
        }
        try {
            return request.get();
        } catch (Exception e) {
            return failure.apply(e);
        }
    }

    private NavigableMap<Long, StoredSnapshot> snapshots(String persistenceId) {
        return database.database().entity(database.key(config, persistenceId)).snapshots;
    }
}
