package dev.heddle.harness.fault;

import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.replay.ExternalAction;
import dev.heddle.harness.world.World;
import java.util.function.UnaryOperator;

/**
 * A pause of a node in simulated time, such as a garbage collection. The node handles nothing, but its clocks go on.
 *
 * @param millis the length of the pause, in milliseconds
 */
public record Pause(String node, long millis) implements TimedNodeFault {
    public static final FaultKind KIND = TimedNodeFault.kind("pause", 0.0005, 0.025, 10, world -> true, Pause::new);

    @Override
    public String line() {
        return "pause " + node + " " + duration();
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return node + " pauses for " + duration();
    }

    @Override
    public ExternalAction lasting(long otherMillis) {
        return new Pause(node, otherMillis);
    }

    @Override
    public void applyTo(World world, Node own) {
        world.time().pause(own, world.nowNanos() + millis * NANOS);
    }
}
