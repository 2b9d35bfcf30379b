package dev.heddle.examples.ownership;

import akka.actor.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import akka.pattern.Patterns;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A reproduction of the stale-owner defect, without Heddle. The three controllers run in this JVM and communicate over
 * loopback. With the argument {@code control}, no controller crashes.
 */
public final class StaleOwner {

    private static final int OBSERVED_SECONDS = 60;

    private StaleOwner() {}

    public static void main(String[] arguments) throws Exception {
        // Makes terminate() stop an actor system without leaving the cluster, as a crash does.
        System.setProperty("akka.coordinated-shutdown.run-by-actor-system-terminate", "off");
        System.setProperty("akka.cluster.jmx.enabled", "off");
        List<ActorSystem> controllers = List.of(OdlNode.start(1), OdlNode.start(2), OdlNode.start(3));
        ActorSystem second = controllers.get(1);
        ask(second, "register");
        for (int seconds = 0; !ask(second, "owner?").equals(true) || !allAreUp(second); seconds++) {
            if (seconds == OBSERVED_SECONDS) {
                System.err.println("the cluster did not form within " + seconds + " s");
                Runtime.getRuntime().halt(1);
            }
            TimeUnit.SECONDS.sleep(1);
        }
        System.out.println("the second controller owns the device");
        if (!List.of(arguments).contains("control")) {
            controllers.get(0).terminate();
            System.out.println("the first controller, which runs the supervisor, crashes");
        }
        TimeUnit.SECONDS.sleep(1);
        ask(second, "unregister");
        System.out.println("the second controller releases the device");
        TimeUnit.SECONDS.sleep(OBSERVED_SECONDS);
        System.out.println("after " + OBSERVED_SECONDS + " s, the cluster has "
                + Cluster.get(second).state().members().size() + " members, and the second controller "
                + (ask(second, "owner?").equals(true) ? "STILL OWNS the device" : "no longer owns the device"));
        Runtime.getRuntime().halt(0);
    }

    private static boolean allAreUp(ActorSystem system) {
        return Cluster.get(system).state().members().count(member -> member.status() == MemberStatus.up()) == 3;
    }

    private static Object ask(ActorSystem system, String command) throws Exception {
        return Patterns.ask(system.actorSelection("/user/candidate"), command, Duration.ofSeconds(10))
                .toCompletableFuture().get();
    }
}
