package dev.heddle.examples.correct;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.Property.staysAvailable;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.delivery.ConsumerController;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.delivery.ShardingConsumerController;
import org.apache.pekko.cluster.sharding.typed.delivery.ShardingProducerController;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Reliable delivery: each node hands jobs to sharded printers, and resends them until they are confirmed. */
public final class PrintQueue {
    private static final EntityTypeKey<ConsumerController.SequencedMessage<Job>> PRINTERS =
            EntityTypeKey.create(ShardingConsumerController.<Job>entityTypeKeyClass(), "Printer");

    private PrintQueue() {}

    private sealed interface Command {}

    public record Job(int number, ActorRef<String> replyTo) implements Command, JsonMessage {}

    private record Demand(ActorRef<ShardingEnvelope<Job>> sendTo) implements Command {}

    private static Behavior<ConsumerController.Delivery<Job>> printer(
            ActorRef<ConsumerController.Start<Job>> controller) {
        return Behaviors.setup(context -> {
            controller.tell(new ConsumerController.Start<>(context.getSelf()));
            return Behaviors.receiveMessage(delivery -> {
                delivery.message().replyTo().tell("printed " + delivery.message().number());
                delivery.confirmTo().tell(ConsumerController.confirmed());
                return Behaviors.same();
            });
        });
    }

    private static Behavior<Command> producer(
            ActorRef<ShardingEnvelope<ConsumerController.SequencedMessage<Job>>> printers) {
        return Behaviors.setup(context -> {
            // Without a durable queue, each incarnation of a node is a new producer.
            String id = "queue-" + UUID.randomUUID();
            context.spawn(ShardingProducerController.create(Job.class, id, printers, Optional.empty()), "controller")
                    .tell(new ShardingProducerController.Start<>(
                            context.messageAdapter(ShardingProducerController.<Job>requestNextClass(),
                                    next -> new Demand(next.sendNextTo()))));
            return waitingForDemand(new ArrayDeque<>());
        });
    }

    private static Behavior<Command> waitingForDemand(Queue<Job> jobs) {
        return Behaviors.receive(Command.class)
                .onMessage(Job.class, job -> {
                    jobs.add(job);
                    return Behaviors.same();
                })
                .onMessage(Demand.class, demand -> jobs.isEmpty() ? ready(demand) : send(jobs.remove(), demand, jobs))
                .build();
    }

    private static Behavior<Command> ready(Demand demand) {
        return Behaviors.receive(Command.class)
                .onMessage(Job.class, job -> send(job, demand, new ArrayDeque<>()))
                .onMessage(Demand.class, PrintQueue::ready)
                .build();
    }

    private static Behavior<Command> send(Job job, Demand demand, Queue<Job> waiting) {
        demand.sendTo().tell(new ShardingEnvelope<>("printer" + job.number() % 3, job));
        return waitingForDemand(waiting);
    }

    private static ActorRef<Command> start(ActorSystem<?> system) {
        ActorRef<ShardingEnvelope<ConsumerController.SequencedMessage<Job>>> printers = ClusterSharding.get(system)
                .init(Entity.of(PRINTERS, entity -> ShardingConsumerController.create(PrintQueue::printer)));
        return system.systemActorOf(producer(printers), "queue", Props.empty());
    }

    static Scenario scenario() {
        return cluster(3, PrintQueue::start)
                .clientsAsk((rng, client) -> new Job(rng.number(), typedRef(client)))
                .check(staysAvailable(Duration.ofMinutes(1)))
                .tolerates(CRASH, PARTITION, SHUTDOWN);
    }
}
