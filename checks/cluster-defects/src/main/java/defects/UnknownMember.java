package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.note;

import org.apache.pekko.cluster.Cluster;

/**
 * The first node moves two others to Up, and crashes before one of them has heard of the other. They never form one
 * cluster. Control: the first node crashes after its gossip has arrived.
 */
public final class UnknownMember {
    /** The longer interval keeps n2 from coming up before n3 has joined, which is otherwise a matter of a second. */
    private static final String CONFIG = LoopbackCluster.TEST_MODE + "pekko.cluster.leader-actions-interval = 4s\n";

    private UnknownMember() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("n3 is up, but n2 does not know it, and neither is downed", UnknownMember::run);
    }

    private static boolean run() throws Exception {
        LoopbackCluster cluster = new LoopbackCluster(CONFIG, system -> {});
        cluster.start(1, 1);
        cluster.join(2, 1);
        LoopbackCluster.await(() -> cluster.members(2) == 2);
        if (!CONTROL) {
            cluster.cut(1, 2);
        }
        cluster.start(3, 1);
        if (CONTROL) {
            LoopbackCluster.await(() -> cluster.membersUp(2) == 3);
        }
        note("n1 crashes, and restarts");
        cluster.cut(1, 2);
        cluster.cut(1, 3);
        cluster.node(1).terminate();
        LoopbackCluster.await(() -> cluster.hasEnded(1));
        // Each node that it asks marks its old incarnation as down, so that the resolver has nothing to decide.
        cluster.join(1, 3);
        cluster.heal(1, 2);
        cluster.heal(1, 3);
        LoopbackCluster.await(() -> !cluster.view(3).contains("n1 Up"));
        Cluster.get(cluster.node(1)).join(LoopbackCluster.address(2));
        Thread.sleep(90_000);
        for (int node : new int[] {2, 3}) {
            note("n" + node + (cluster.hasEnded(node) ? " has ended" : " sees " + cluster.view(node)));
        }
        return !cluster.hasEnded(2) && !cluster.hasEnded(3) && !cluster.view(2).equals(cluster.view(3));
    }
}
