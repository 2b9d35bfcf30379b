package dev.heddle.examples.guarantees;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Scenario;
import dev.heddle.examples.guarantees.Wire.Add;
import dev.heddle.examples.guarantees.Wire.Added;
import dev.heddle.examples.guarantees.Wire.Numbers;
import dev.heddle.examples.guarantees.Wire.Read;
import dev.heddle.examples.guarantees.Wire.Request;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.delivery.ConsumerController;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.delivery.ShardingConsumerController;
import org.apache.pekko.cluster.sharding.typed.delivery.ShardingProducerController;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.delivery.EventSourcedProducerQueue;

/**
 * A message that a producer's durable queue has confirmed reaches its sharded consumer at least once. The consumers add
 * the numbers to a persistent list, and confirm them after that.
 */
public final class ReliableDelivery {
    private static final EntityTypeKey<ConsumerController.SequencedMessage<Added>> CONSUMERS =
            EntityTypeKey.create(ShardingConsumerController.<Added>entityTypeKeyClass(), "Consumer");
    private static final int MAX_WAITING = 1000;

    private ReliableDelivery() {}

    static Scenario scenario() {
        return Clusters.serving(ClientWorkload.set(), ReliableDelivery::start)
                .config("pekko.reliable-delivery.producer-controller.event-sourced-durable-queue.snapshot-every = 10");
    }

    private static ActorRef<Request> start(ActorSystem<?> system) {
        ActorRef<ShardingEnvelope<Request>> lists = NumberList.startSharded(system);
        ActorRef<ShardingEnvelope<ConsumerController.SequencedMessage<Added>>> consumers = ClusterSharding.get(system)
                .init(Entity.of(CONSUMERS,
                        entity -> ShardingConsumerController.create(controller -> consumer(controller, lists))));
        ActorRef<Object> producer = system.systemActorOf(Behaviors.supervise(producer(consumers))
                .onFailure(SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(5), 0.1)),
                "producer", Props.empty());
        return Clusters.front(system, request -> {
            if (request instanceof Add add) {
                producer.tell(add);
                return;
            }
            AskPattern.<ShardingEnvelope<Request>, Numbers>ask(lists,
                    asker -> new ShardingEnvelope<>("only", new Read(asker)), Clusters.TIMEOUT, system.scheduler())
                    .thenAccept(read -> request.replyTo().tell(new Numbers(read.all().stream().distinct().toList())));
        });
    }

    private static Behavior<ConsumerController.Delivery<Added>> consumer(
            ActorRef<ConsumerController.Start<Added>> controller, ActorRef<ShardingEnvelope<Request>> lists) {
        return Behaviors.setup(context -> {
            controller.tell(new ConsumerController.Start<>(context.getSelf()));
            ActorRef<ConsumerController.Delivery<Added>> self = context.getSelf();
            return Behaviors.receiveMessage(delivery -> {
                AskPattern.<ShardingEnvelope<Request>, Numbers>ask(lists,
                        asker -> new ShardingEnvelope<>("only", new Add(delivery.message().number(), asker)),
                        Clusters.TIMEOUT, context.getSystem().scheduler())
                        .whenComplete((stored, timeout) -> {
                            if (timeout == null) {
                                delivery.confirmTo().tell(ConsumerController.confirmed());
                            } else {
                                self.tell(delivery);
                            }
                        });
                return Behaviors.same();
            });
        });
    }

    /** Returns a producer that stops if its controller has given up on the journal, so that both are restarted. */
    private static Behavior<Object> producer(
            ActorRef<ShardingEnvelope<ConsumerController.SequencedMessage<Added>>> consumers) {
        return Behaviors.withStash(MAX_WAITING, waiting -> Behaviors.setup(context -> {
            String id = "producer-" + Clusters.hostOf(context.getSystem());
            ActorRef<ShardingProducerController.Command<Added>> controller = context.spawn(
                    ShardingProducerController.create(Added.class, id, consumers,
                            Optional.of(EventSourcedProducerQueue.create(PersistenceId.ofUniqueId(id)))),
                    "controller");
            context.watch(controller);
            controller.tell(new ShardingProducerController.Start<>(context.getSelf().narrow()));
            return withoutDemand(waiting);
        }));
    }

    @SuppressWarnings("unchecked") // The controller was created for Added.
    private static Behavior<Object> withoutDemand(StashBuffer<Object> waiting) {
        return Behaviors.receiveMessage(message -> {
            if (message instanceof ShardingProducerController.RequestNext<?> next) {
                return waiting.unstashAll(withDemand((ShardingProducerController.RequestNext<Added>) next, waiting));
            }
            waiting.stash(message);
            return Behaviors.same();
        });
    }

    @SuppressWarnings("unchecked") // The controller was created for Added.
    private static Behavior<Object> withDemand(
            ShardingProducerController.RequestNext<Added> next, StashBuffer<Object> waiting) {
        return Behaviors.receive((context, message) -> {
            if (!(message instanceof Add add)) {
                return withDemand((ShardingProducerController.RequestNext<Added>) message, waiting);
            }
            AskPattern.<ShardingProducerController.MessageWithConfirmation<Added>, Done>ask(next.askNextTo(),
                    asker -> new ShardingProducerController.MessageWithConfirmation<>("consumer" + add.number() % 3,
                            new Added(add.number()), asker),
                    Clusters.TIMEOUT, context.getSystem().scheduler())
                    .thenAccept(stored -> add.replyTo().tell(Numbers.NONE));
            return withoutDemand(waiting);
        });
    }
}
