package dev.heddle.examples.guarantees;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.PAUSE;
import static dev.heddle.api.Fault.SERVICE;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.Fault.SLOW_SERVICE;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.Client;
import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Operation;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Result;
import dev.heddle.examples.guarantees.Wire.Add;
import dev.heddle.examples.guarantees.Wire.Numbers;
import dev.heddle.examples.guarantees.Wire.Read;
import dev.heddle.examples.guarantees.Wire.Request;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The parts that all scenarios share. */
final class Clusters {
    static final List<String> HOSTS = List.of("n1", "n2", "n3");
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The lease of a crashed node expires after two minutes. */
    private static final Duration RECOVERY = Duration.ofMinutes(4);

    private Clusters() {}

    /**
     * Returns three nodes under a workload. Each must serve again after the faults.
     *
     * @param start starts a node's actors, and returns the receiver of its requests
     */
    static ProcessScenario serving(
            ClientWorkload workload, Function<ActorSystem<Void>, ActorRef<Request>> start) {
        workload.everyNodeServes().recoversWithin(RECOVERY)
                .asMessages(Clusters::request, reply -> Result.ok(((Numbers) reply).all()));
        return cluster(HOSTS.size(), start).workload(workload)
                .tolerates(CRASH, PARTITION, SHUTDOWN, PAUSE, SERVICE, SLOW_SERVICE);
    }

    private static Request request(Operation operation, Client client) {
        return operation.type().equals("read") ? new Read(typedRef(client))
                : new Add(operation.value(), typedRef(client));
    }

    /** Starts a node's receiver of requests, which only passes them on. */
    static ActorRef<Request> front(ActorSystem<?> system, Consumer<Request> handler) {
        return system.systemActorOf(Behaviors.<Request>receiveMessage(request -> {
            handler.accept(request);
            return Behaviors.same();
        }), "front", Props.empty());
    }

    static String hostOf(ActorSystem<?> system) {
        return system.address().getHost().orElseThrow();
    }
}
