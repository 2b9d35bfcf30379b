package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.note;

import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.Blackhole$;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.Direction;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.SetThrottle;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.ThrottleMode;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.Unthrottled$;

/**
 * The link between n1 and n2 fails for ten seconds. One second after it is healed, n3 is cut off, and both sides run
 * the singleton. This depends on the moment of the last gossip, so it shows in about every second run. Control: n3 is
 * cut off after six seconds.
 */
public final class SecondFailure {
    /** Artery's test mode can drop all messages of a link. */
    private static final String TEST_MODE = "pekko.remote.artery.advanced.test-mode = on";

    private SecondFailure() {}

    public static void main(String[] arguments) {
        LoopbackCluster.report("two singletons ran at the same time", SecondFailure::run);
        Runtime.getRuntime().halt(0);
    }

    private static boolean run() throws Exception {
        Singletons singletons = new Singletons();
        LoopbackCluster cluster = new LoopbackCluster(TEST_MODE, singletons::startManager);
        cluster.form(3);
        Thread.sleep(10_000);

        note("the link between n1 and n2 fails");
        setLink(cluster, 1, 2, Blackhole$.MODULE$);
        Thread.sleep(10_000);
        note("the link is healed");
        setLink(cluster, 1, 2, Unthrottled$.MODULE$);
        Thread.sleep(CONTROL ? 6_000 : 1_000);
        note("n3 is cut off");
        setLink(cluster, 1, 3, Blackhole$.MODULE$);
        setLink(cluster, 2, 3, Blackhole$.MODULE$);
        Thread.sleep(70_000);
        return singletons.ranTwice();
    }

    private static void setLink(LoopbackCluster cluster, int one, int other, ThrottleMode mode) throws Exception {
        // Java has no name for this object of Scala.
        Direction both = (Direction) Class.forName(Direction.class.getName() + "$Both$").getField("MODULE$").get(null);
        for (int node : new int[] {one, other}) {
            var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) cluster.node(node)).provider();
            provider.transport().managementCommand(
                    new SetThrottle(LoopbackCluster.address(node == one ? other : one), both, mode));
        }
    }
}
