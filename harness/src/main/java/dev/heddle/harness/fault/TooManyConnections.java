package dev.heddle.harness.fault;

import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.replay.ExternalAction;
import dev.heddle.harness.schedule.Verb;
import dev.heddle.harness.world.World;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A database whose free connections are all taken by other clients. It rejects new connections, and serves old ones.
 *
 * @param millis the length of that period, in milliseconds
 */
record TooManyConnections(String node, long millis) implements TimedNodeFault {
    private static final String ID = "too-many-connections";
    private static final long SHORTEST_MILLIS = 100;
    private static final Move MOVE = new Move.WhileBusy(ID, 0.0005, 0.025) {
        @Override
        public int count(World world) {
            return databases(world).size();
        }

        @Override
        public Action at(World world, int i, Rng rng) {
            return new TooManyConnections(
                    databases(world).get(i).name(), (long) rng.nextLogUniform(SHORTEST_MILLIS, LONGEST_MILLIS));
        }
    };
    static final FaultKind KIND = new FaultKind(
            ID, new Verb(ID + " n1 3s", (form, rest) -> TimedNodeFault.read(form, rest, TooManyConnections::new)), MOVE)
            .harsh();

    private static List<Node> databases(World world) {
        return world.nodes().stream().filter(node -> node.up() && node.limitsConnections()).toList();
    }

    @Override
    public String line() {
        return ID + " " + node + " " + duration();
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "other clients take all free connections of " + node + " for " + duration();
    }

    @Override
    public ExternalAction lasting(long otherMillis) {
        return new TooManyConnections(node, otherMillis);
    }

    /** Returns false, because the server stays healthy and only the application notices the fault. */
    @Override
    public boolean hitsServers(World world) {
        return false;
    }

    @Override
    public void applyTo(World world, Node own) {
        own.fullUntilNanos(Math.max(own.fullUntilNanos(), world.nowNanos() + millis * NANOS));
    }
}
