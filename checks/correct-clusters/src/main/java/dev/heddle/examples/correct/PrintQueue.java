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
import org.apache.pekko.actor.typed.delivery.WorkPullingProducerController;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/** Reliable delivery: each node's producer hands jobs to the workers of all nodes, which pull them. */
public final class PrintQueue {
    private static final ServiceKey<ConsumerController.Command<Job>> WORKERS = ServiceKey.create(
            ConsumerController.<Job>serviceKeyClass(), "printers");

    private PrintQueue() {}

    private sealed interface Command {}

    public record Job(int number, ActorRef<String> replyTo) implements Command, JsonMessage {}

    private record Demand(ActorRef<Job> sendTo) implements Command {}

    private static Behavior<ConsumerController.Delivery<Job>> worker() {
        return Behaviors.setup(context -> {
            context.spawn(ConsumerController.create(WORKERS), "controller")
                    .tell(new ConsumerController.Start<>(context.getSelf()));
            return Behaviors.receiveMessage(delivery -> {
                delivery.message().replyTo().tell("printed " + delivery.message().number());
                delivery.confirmTo().tell(ConsumerController.confirmed());
                return Behaviors.same();
            });
        });
    }

    private static Behavior<Command> producer() {
        return Behaviors.setup(context -> {
            // A consumer tells producers apart by their ids, so each incarnation of a node needs its own.
            String id = "queue-" + UUID.randomUUID();
            context.spawn(WorkPullingProducerController.create(Job.class, id, WORKERS, Optional.empty()), "controller")
                    .tell(new WorkPullingProducerController.Start<>(
                            context.messageAdapter(WorkPullingProducerController.<Job>requestNextClass(),
                                    next -> new Demand(next.sendNextTo()))));
            return matching(new ArrayDeque<>(), new ArrayDeque<>());
        });
    }

    private static Behavior<Command> matching(Queue<Job> jobs, Queue<Demand> demands) {
        return Behaviors.receiveMessage(command -> {
            if (command instanceof Job job) {
                jobs.add(job);
            } else if (command instanceof Demand demand) {
                demands.add(demand);
            }
            if (!jobs.isEmpty() && !demands.isEmpty()) {
                demands.remove().sendTo().tell(jobs.remove());
            }
            return Behaviors.same();
        });
    }

    private static ActorRef<Command> start(ActorSystem<?> system) {
        system.systemActorOf(worker(), "printer", Props.empty());
        return system.systemActorOf(producer(), "queue", Props.empty());
    }

    static Scenario scenario() {
        return cluster(3, PrintQueue::start)
                .clientsAsk((rng, client) -> new Job(rng.number(), typedRef(client)))
                .check(staysAvailable(Duration.ofMinutes(1)))
                .tolerates(CRASH, PARTITION, SHUTDOWN);
    }
}
