package dev.heddle.akka.persistence;

import akka.Done;
import akka.actor.ExtendedActorSystem;
import akka.persistence.state.DurableStateStoreProvider;
import akka.persistence.state.javadsl.DurableStateStore;
import akka.persistence.state.scaladsl.DurableStateUpdateStore;
import akka.persistence.state.scaladsl.GetObjectResult;
import dev.heddle.akka.internal.Conversions;
import dev.heddle.akka.internal.Payloads;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.support.text.ObjectText;
import dev.heddle.system.journal.Database.Entity;
import dev.heddle.system.journal.StoredObject;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import scala.Option;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.concurrent.Promise$;
import scala.util.Try;

/** A durable state store in the simulated database. */
final class SimulatedStates implements DurableStateUpdateStore<Object>, DurableStateStoreProvider {
    private final DatabaseCalls database;
    private final ExtendedActorSystem system;
    private final Remark used;

    SimulatedStates(DatabaseCalls database, ExtendedActorSystem system, String name) {
        this.database = database;
        this.system = system;
        used = Remark.ofUsed(Replacement.STATE_STORE, name);
    }

    @Override
    public Future<GetObjectResult<Object>> getObject(String persistenceId) {
        database.uses(used);
        database.completeWrites();
        Entity entity = database.database().entity(persistenceId);
        return Promise$.MODULE$.<GetObjectResult<Object>>fromTry(Try.apply(() -> new GetObjectResult<>(
                Option.apply(entity.state == null
                        ? null
                        : Payloads.read(system, entity.state, () -> "the state of " + persistenceId)),
                entity.revision))).future();
    }

    @Override
    public Future<Done> upsertObject(String persistenceId, long revision, Object value, String tag) {
        return update(TaskKind.PERSIST.label("state " + ObjectText.of(value)), persistenceId, revision,
                () -> Payloads.serialized(system, value));
    }

    @Override
    @Deprecated
    public Future<Done> deleteObject(String persistenceId) {
        return deleteObject(persistenceId, database.database().entity(persistenceId).revision + 1);
    }

    @Override
    public Future<Done> deleteObject(String persistenceId, long revision) {
        return update("delete state", persistenceId, revision, () -> null);
    }

    private Future<Done> update(String text, String persistenceId, long revision, Supplier<StoredObject> content) {
        Promise<Done> answer = Promise$.MODULE$.apply();
        Runnable arrives = () -> answer.complete(Try.apply(() -> {
            Entity entity = database.database().entity(persistenceId);
            if (revision != entity.revision + 1) {
                throw new IllegalStateException("revision " + revision + " of " + persistenceId + " follows revision "
                        + entity.revision + " in the database; another actor wrote it");
            }
            entity.state = content.get();
            entity.revision = revision;
            return Done.getInstance();
        }));
        // Akka has no circuit breaker for durable state.
        database.persist(new DatabaseRequest(text, () -> arrives, answer::failure),
                SimulatedBreaker.neverOpen(SimulatedBreaker.NO_TIMEOUT));
        return answer.future();
    }

    @Override
    public akka.persistence.state.scaladsl.DurableStateStore<Object> scaladslDurableStateStore() {
        return this;
    }

    @Override
    public DurableStateStore<Object> javadslDurableStateStore() {
        return new ForJava();
    }

    /** The same store with Java futures. */
    private final class ForJava implements akka.persistence.state.javadsl.DurableStateUpdateStore<Object> {
        @Override
        public CompletionStage<akka.persistence.state.javadsl.GetObjectResult<Object>> getObject(String persistenceId) {
            return Conversions.toJava(SimulatedStates.this.getObject(persistenceId)).thenApply(GetObjectResult::toJava);
        }

        @Override
        public CompletionStage<Done> upsertObject(String persistenceId, long revision, Object value, String tag) {
            return Conversions.toJava(SimulatedStates.this.upsertObject(persistenceId, revision, value, tag));
        }

        @Override
        @Deprecated
        public CompletionStage<Done> deleteObject(String persistenceId) {
            return Conversions.toJava(SimulatedStates.this.deleteObject(persistenceId));
        }

        @Override
        public CompletionStage<Done> deleteObject(String persistenceId, long revision) {
            return Conversions.toJava(SimulatedStates.this.deleteObject(persistenceId, revision));
        }
    }
}
