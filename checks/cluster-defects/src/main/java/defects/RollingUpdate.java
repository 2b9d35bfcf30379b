package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.await;
import static defects.LoopbackCluster.note;

import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.CoordinatedShutdown;

/** n1 restarts, n2 shuts down 16 seconds after n1, and n3 starts the singleton too early. Control: 32 seconds. */
public final class RollingUpdate {
    private RollingUpdate() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("two singletons ran at the same time", RollingUpdate::run);
    }

    private static boolean run() throws Exception {
        Singletons singletons = new Singletons();
        LoopbackCluster cluster = new LoopbackCluster("", singletons::startManager);
        cluster.form(3);

        long nextUpdateNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(CONTROL ? 32 : 16);
        shutDown(cluster, 1);
        Thread.sleep(5_000);
        cluster.start(1, 2);
        TimeUnit.NANOSECONDS.sleep(nextUpdateNanos - System.nanoTime());
        shutDown(cluster, 2);
        Thread.sleep(5_000);
        return singletons.ranTwice();
    }

    private static void shutDown(LoopbackCluster cluster, int node) throws Exception {
        note("n" + node + " shuts down");
        CoordinatedShutdown.get(cluster.node(node)).runAll(CoordinatedShutdown.jvmExitReason());
        await(() -> cluster.hasEnded(node));
    }
}
