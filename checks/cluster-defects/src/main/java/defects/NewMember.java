package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.await;
import static defects.LoopbackCluster.note;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;

/**
 * Two links of n1 fail, and n4 joins in between. The resolver downs the three old nodes, and n4 starts the singleton
 * before it has stopped on n1. Control: n4 is up before the first link fails.
 */
public final class NewMember {
    private NewMember() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("two singletons ran at the same time", NewMember::run);
    }

    private static boolean run() throws Exception {
        Singletons singletons = new Singletons();
        LoopbackCluster cluster = new LoopbackCluster(LoopbackCluster.TEST_MODE, system -> {
            singletons.startManager(system);
            // A server usually finishes its requests. Without any such task, the singleton is stopped at once.
            CoordinatedShutdown.get(system).addTask(CoordinatedShutdown.PhaseServiceRequestsDone(), "drain",
                    () -> new CompletableFuture<Done>().completeOnTimeout(Done.done(), 3, TimeUnit.SECONDS));
        });
        cluster.form(CONTROL ? 4 : 3);

        note("the link between n1 and n2 fails");
        cluster.cut(1, 2);
        Thread.sleep(6_000);
        if (!CONTROL) {
            note("n4 joins");
            cluster.join(4, 3);
            await(() -> cluster.members(1) == 4);
        }
        note("the link between n1 and n3 fails");
        cluster.cut(1, 3);
        Thread.sleep(60_000);
        return singletons.ranTwice();
    }
}
