package dev.heddle.examples.bugs;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.delivery.ConsumerController;
import akka.actor.typed.delivery.DurableProducerQueue;
import akka.actor.typed.delivery.ProducerController;
import akka.actor.typed.javadsl.Behaviors;
import dev.heddle.api.Setup;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import scala.collection.immutable.Map$;
import scala.collection.immutable.Vector$;

/**
 * A producer fails on its first message if it starts with a durable queue whose earlier messages are all confirmed.
 *
 * <p>In this scenario, a mill (the producer) sends bags of flour to a bakery (the consumer). The {@code delivered}
 * option sets the number of bags already confirmed; 0 represents a new queue and avoids the bug.
 */
public final class RestartedProducer extends TypedActor {
    static final String DELIVERED = "delivered";

    public RestartedProducer() {
        super(3, "flour");
    }

    @Override
    Behavior<?> behavior(Setup setup) {
        long delivered = Long.parseLong(
                setup.option(DELIVERED, "N", "the number of bags already delivered; 2 by default", "2"));
        return Behaviors.<Object>setup(context -> {
            ActorRef<ProducerController.Command<Request>> mill = context.spawn(
                    ProducerController.create(Request.class, "mill", Optional.of(queue(delivered))), "mill");
            mill.tell(new ProducerController.Start<>(
                    context.messageAdapter(ProducerController.requestNextClass(), next -> next)));
            context.spawn(bakery(mill), "bakery");
            return producing(new ArrayDeque<>(), new ArrayDeque<>());
        });
    }

    /** Returns a behavior that buffers bags and sends them as the bakery signals demand. */
    @SuppressWarnings("unchecked")
    private static Behavior<Object> producing(Queue<Request> bags, Queue<ActorRef<Request>> demand) {
        return Behaviors.receiveMessage(message -> {
            if (message instanceof ProducerController.RequestNext<?> next) {
                demand.add(((ProducerController.RequestNext<Request>) next).sendNextTo());
            } else {
                bags.add((Request) message);
            }
            while (!bags.isEmpty() && !demand.isEmpty()) {
                demand.remove().tell(bags.remove());
            }
            return Behaviors.same();
        });
    }

    private static Behavior<Object> bakery(ActorRef<ProducerController.Command<Request>> mill) {
        return Behaviors.setup(context -> {
            ActorRef<ConsumerController.Command<Request>> door = context.spawn(ConsumerController.create(), "door");
            door.tell(new ConsumerController.Start<>(
                    context.messageAdapter(ConsumerController.deliveryClass(), delivery -> delivery)));
            door.tell(new ConsumerController.RegisterToProducerController<>(mill));
            return Behaviors.receiveMessage(message -> {
                ConsumerController.Delivery<?> delivery = (ConsumerController.Delivery<?>) message;
                ((Request) delivery.message()).answer();
                delivery.confirmTo().tell(ConsumerController.confirmed());
                return Behaviors.same();
            });
        });
    }

    private static Behavior<DurableProducerQueue.Command<Request>> queue(long delivered) {
        return Behaviors.receiveMessage(command -> {
            if (command instanceof DurableProducerQueue.LoadState<Request> load) {
                load.replyTo().tell(new DurableProducerQueue.State<>(
                        delivered + 1, delivered, Map$.MODULE$.empty(), Vector$.MODULE$.empty()));
            } else if (command instanceof DurableProducerQueue.StoreMessageSent<Request> store) {
                store.replyTo().tell(new DurableProducerQueue.StoreMessageSentAck(store.sent().seqNr()));
            }
            return Behaviors.same();
        });
    }
}
