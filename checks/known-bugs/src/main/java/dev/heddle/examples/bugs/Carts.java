package dev.heddle.examples.bugs;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.OUTAGE;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.PAUSE;
import static dev.heddle.api.Fault.SERVICE;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.akka.Actors.cluster;
import static dev.heddle.api.akka.Actors.majoritySurvives;
import static dev.heddle.api.akka.Actors.typedRef;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityContext;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.Serializable;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * An ordinary application that was not written to trigger any bug: sharded, persistent carts that passivate when they
 * are checked out, a singleton, and some work at shutdown. It uses only built-in properties.
 */
final class Carts {
    private static final EntityTypeKey<CartCommand> KEY = EntityTypeKey.create(CartCommand.class, "Cart");
    private static final String RESOLVER = "akka.cluster.sbr.SplitBrainResolverProvider";
    private static final int FLUSH_SECONDS = 8;

    private Carts() {}

    static Scenario scenario(Setup setup) {
        return cluster(setup.nodes(2), Carts::start)
                .config("""
                        akka.actor.allow-java-serialization = on
                        akka.persistence.journal.plugin = akka.persistence.journal.inmem
                        akka.cluster.sharding.remember-entities = on
                        akka.coordinated-shutdown.phases.before-actor-system-terminate.timeout = 10s
                        akka.cluster.downing-provider-class = "%s"
                        """.formatted(setup.option("downing", "CLASS", "the downing provider", RESOLVER)))
                .clientsAsk(
                        (rng, client) -> new ShardingEnvelope<>(
                                "cart" + rng.between(1, 9), new AddItem(typedRef(client))),
                        (rng, client) -> new ShardingEnvelope<>(
                                "cart" + rng.between(1, 9), new CheckOut(typedRef(client))))
                .check(majoritySurvives())
                .check(staysAvailable(Duration.ofMinutes(1)))
                .tolerates(CRASH, OUTAGE, SHUTDOWN, PARTITION, PAUSE, SERVICE);
    }

    private static Object start(ActorSystem<Void> system) {
        Supplier<CompletionStage<Done>> flush = () -> new CompletableFuture<Done>()
                .completeOnTimeout(Done.getInstance(), FLUSH_SECONDS, TimeUnit.SECONDS);
        CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "flush", flush);
        ClusterSingleton.get(system).init(SingletonActor.of(Behaviors.empty(), "billing"));
        return ClusterSharding.get(system).init(
                Entity.of(KEY, entity -> Behaviors.setup(context -> new PersistentCart(entity, context.getSelf()))));
    }

    sealed interface CartCommand extends Serializable {}

    record AddItem(ActorRef<Integer> replyTo) implements CartCommand {}

    record CheckOut(ActorRef<Integer> replyTo) implements CartCommand {}

    /** A cart whose state is its number of items, and whose events are changes to that number. */
    private static final class PersistentCart extends EventSourcedBehavior<CartCommand, Integer, Integer> {
        private final Runnable passivate;

        PersistentCart(EntityContext<CartCommand> entity, ActorRef<CartCommand> self) {
            super(PersistenceId.of(KEY.name(), entity.getEntityId()));
            passivate = () -> entity.getShard().tell(new ClusterSharding.Passivate<>(self));
        }

        @Override
        public Integer emptyState() {
            return 0;
        }

        @Override
        public CommandHandler<CartCommand, Integer, Integer> commandHandler() {
            return newCommandHandlerBuilder().forAnyState()
                    .onCommand(AddItem.class, add -> Effect().persist(1).thenReply(add.replyTo(), items -> items))
                    .onCommand(CheckOut.class, (items, checkOut) -> Effect().persist(-items).thenRun(passivate::run)
                            .thenReply(checkOut.replyTo(), empty -> items))
                    .build();
        }

        @Override
        public EventHandler<Integer, Integer> eventHandler() {
            return Integer::sum;
        }
    }
}
