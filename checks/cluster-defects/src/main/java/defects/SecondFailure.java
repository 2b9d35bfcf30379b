package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.note;

/**
 * The link between n1 and n2 fails for ten seconds. One second after it is healed, n3 is cut off, and both sides run
 * the singleton. This depends on the timing of the last gossip, so it occurs in about half of all runs. Control: n3 is
 * cut off after six seconds.
 */
public final class SecondFailure {
    private SecondFailure() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("two singletons ran at the same time", SecondFailure::run);
    }

    private static boolean run() throws Exception {
        Singletons singletons = new Singletons();
        LoopbackCluster cluster = new LoopbackCluster(LoopbackCluster.TEST_MODE, singletons::startManager);
        cluster.form(3);
        Thread.sleep(10_000);

        note("the link between n1 and n2 fails");
        cluster.cut(1, 2);
        Thread.sleep(10_000);
        note("the link is healed");
        cluster.heal(1, 2);
        Thread.sleep(CONTROL ? 6_000 : 1_000);
        note("n3 is cut off");
        cluster.cut(1, 3);
        cluster.cut(2, 3);
        Thread.sleep(70_000);
        return singletons.ranTwice();
    }
}
