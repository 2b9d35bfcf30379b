package dev.heddle.conformance.akka.patterns;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.ProducerController;
import akka.actor.typed.delivery.WorkPullingProducerController;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.delivery.ShardingConsumerController;
import akka.cluster.sharding.typed.delivery.ShardingProducerController;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import dev.heddle.conformance.Allows;
import dev.heddle.conformance.akka.Events;
import dev.heddle.conformance.akka.Host;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The three kinds of reliable delivery. */
final class ReliableDelivery {
    private ReliableDelivery() {}

    /** Returns a producer that responds to the first three requests with "a", "b" and "c". */
    private static <R> Behavior<R> producer(BiConsumer<R, String> send) {
        return Behaviors.setup(context -> {
            Iterator<String> items = List.of("a", "b", "c").iterator();
            return Behaviors.receiveMessage(request -> {
                if (items.hasNext()) {
                    send.accept(request, items.next());
                }
                return Behaviors.same();
            });
        });
    }

    private static Behavior<ConsumerController.Delivery<String>> consumer(Events events) {
        return Behaviors.receiveMessage(delivery -> {
            events.add(delivery.message());
            delivery.confirmTo().tell(ConsumerController.confirmed());
            return Behaviors.same();
        });
    }

    private static ActorRef<ProducerController.Command<String>> startProducer(Host host) {
        var controller = host.spawn("producer", ProducerController.create(String.class, "id", Optional.empty()));
        controller.tell(new ProducerController.Start<>(
                host.spawn(producer((request, item) -> request.sendNextTo().tell(item)))));
        return controller;
    }

    private static Object consume(Host host, ActorRef<ProducerController.Command<String>> producer) throws Exception {
        Events events = new Events();
        ActorRef<ConsumerController.Command<String>> controller = host.spawn(ConsumerController.create());
        controller.tell(new ConsumerController.Start<>(host.spawn(consumer(events))));
        controller.tell(new ConsumerController.RegisterToProducerController<>(producer));
        return events.inOrder(3);
    }

    @Allows("a b c")
    static Object pointToPoint(Host host) throws Exception {
        return consume(host, startProducer(host));
    }

    @Allows(value = "a b c", nodes = 2)
    static Object pointToPointAcrossNodes(Host host) throws Exception {
        if (host.number() == 2) {
            startProducer(host);
            return null;
        }
        return consume(host, Adapter.toTyped(host.find(2, "producer")));
    }

    @Allows(value = "a b c", nodes = 2)
    static Object workPulling(Host host) throws Exception {
        ServiceKey<ConsumerController.Command<String>> key =
                ServiceKey.create(ConsumerController.serviceKeyClass(), "workers");
        if (host.number() == 2) {
            host.spawn(WorkPullingProducerController.create(String.class, "id", key, Optional.empty()))
                    .tell(new WorkPullingProducerController.Start<>(
                            host.spawn(producer((request, item) -> request.sendNextTo().tell(item)))));
            return null;
        }
        Events events = new Events();
        host.spawn(ConsumerController.create(key)).tell(new ConsumerController.Start<>(host.spawn(consumer(events))));
        return events.inOrder(3);
    }

    /** The entity runs on the first node, and the producer on the second. */
    @Allows(value = "a b c", nodes = 2)
    static Object sharding(Host host) throws Exception {
        Events events = new Events();
        EntityTypeKey<ConsumerController.SequencedMessage<String>> key =
                EntityTypeKey.create(ShardingConsumerController.entityTypeKeyClass(), "consumer");
        var region = ClusterSharding.get(host.typed()).init(
                Entity.of(key, entity -> ShardingConsumerController.<String, ConsumerController.Delivery<String>>create(
                        controller -> Behaviors.setup(context -> {
                            controller.tell(new ConsumerController.Start<>(context.getSelf()));
                            return consumer(events);
                        }))).withRole("n1"));
        if (host.number() == 2) {
            host.spawn(ShardingProducerController.create(String.class, "id", region, Optional.empty()))
                    .tell(new ShardingProducerController.Start<>(host.spawn(producer(
                            (request, item) -> request.sendNextTo().tell(new ShardingEnvelope<>("entity", item))))));
            return null;
        }
        return events.inOrder(3);
    }
}
