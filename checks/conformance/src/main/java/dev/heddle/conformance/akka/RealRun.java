package dev.heddle.conformance.akka;

import static dev.heddle.conformance.akka.Reactions.await;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.cluster.Cluster;
import akka.cluster.ClusterActorRefProvider;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.conformance.ProgramMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * One run of a program without Heddle, with new actor systems. They communicate over Artery on the loopback interface.
 */
public final class RealRun {
    private static final Config REAL = ConfigFactory.parseString("""
            akka {
              loglevel = OFF
              stdout-loglevel = OFF
              jvm-shutdown-hooks = off
              remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
              cluster.jmx.enabled = off
              # Ends the systems of a finished run without waiting until they have left their cluster.
              coordinated-shutdown.run-by-actor-system-terminate = off
              coordinated-shutdown.run-by-jvm-shutdown-hook = off
            }
            """).withFallback(ConfigFactory.load());

    /** A counter that gives each run its own cluster, even if it reuses a port from an earlier run. */
    private static final AtomicInteger RUNS = new AtomicInteger();

    private RealRun() {}

    /** Runs a program and returns its outcome. */
    public static String outcome(ProgramMethod program, boolean inActor) throws Exception {
        String name = "run" + RUNS.incrementAndGet();
        Config config = Host.config(program.declaration()).withFallback(REAL);
        List<ActorSystem> systems = IntStream.rangeClosed(1, program.declaration().nodes())
                .mapToObj(node -> Host.createSystem(name, node, config)).toList();
        List<Address> addresses = systems.size() == 1 ? List.of() : connect(systems);
        CompletableFuture<String> outcome = new CompletableFuture<>();
        for (ActorSystem system : systems) {
            Host host = new Host(system, systems.indexOf(system) + 1, addresses);
            start(host, inActor, () -> {
                String result = program.run(host);
                if (result != null) {
                    outcome.complete(result);
                }
            });
        }
        String result = outcome.completeOnTimeout("no outcome", 1, TimeUnit.MINUTES).join();
        // Terminate them one at a time, because a system waits for the actors that it has deployed on a later node.
        for (ActorSystem system : systems) {
            system.terminate();
            await(system.getWhenTerminated());
        }
        return result;
    }

    /** Returns the addresses of the systems, and makes them the seed nodes if the systems form a cluster. */
    private static List<Address> connect(List<ActorSystem> systems) {
        List<Address> addresses =
                systems.stream().map(system -> ((ExtendedActorSystem) system).provider().getDefaultAddress()).toList();
        if (((ExtendedActorSystem) systems.get(0)).provider() instanceof ClusterActorRefProvider) {
            systems.forEach(system -> Cluster.get(system).joinSeedNodes(addresses));
        }
        return addresses;
    }

    private static void start(Host host, boolean inActor, Runnable part) {
        if (inActor) {
            Reactions.tell(host.actor((context, message) -> part.run()), "run");
        } else {
            new Thread(part, "main of " + host.name()).start();
        }
    }
}
