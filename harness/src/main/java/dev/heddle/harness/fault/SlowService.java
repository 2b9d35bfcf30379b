package dev.heddle.harness.fault;

import dev.heddle.harness.delivery.Impairment;
import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.replay.ExternalAction;
import dev.heddle.harness.world.World;
import java.util.function.UnaryOperator;

/**
 * A slow database or external service in simulated time: the node's next call takes longer.
 *
 * @param millis the additional time, in milliseconds
 */
record SlowService(String node, long millis) implements TimedNodeFault {
    static final FaultKind KIND = TimedNodeFault.kind(
            "slow-service", 0.005, 0.5, 100, world -> world.time().usesServices(), SlowService::new).harsh()
            .with(Impairment.TRICKLE_REPLY);

    @Override
    public String line() {
        return "slow-service " + node + " " + duration();
    }

    @Override
    public String words(UnaryOperator<String> shown) {
        return "the next call of " + node + " to a database or service takes " + duration() + " longer";
    }

    @Override
    public ExternalAction lasting(long otherMillis) {
        return new SlowService(node, otherMillis);
    }

    @Override
    public boolean possible(Node own) {
        return own.up() && !own.isService();
    }

    @Override
    public void applyTo(World world, Node own) {
        own.host().loseContact();
        world.time().slowNextCall(own, millis * NANOS);
    }
}
