package dev.heddle.harness.order;

import dev.heddle.harness.delivery.Message;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.World;
import java.util.HashMap;
import java.util.Map;

/**
 * Probabilistic concurrency testing (Burckhardt et al., ASPLOS 2010) of messages: the channel with the
 * highest priority delivers, and at random points the current channel gets the lowest priority.
 *
 * <p>Priorities belong to chains of ordered events (Ozkan et al., OOPSLA 2018), which are the channels here. The paper
 * places <i>d</i> - 1 points in an execution of known length. The length is not known here, so each delivery is such a
 * point with a probability that is drawn for the execution.
 */
final class Pct extends FirstByKey {
    private static final double LEAST_CHANCE = 0.002;
    private static final double GREATEST_CHANCE = 0.1;

    private final double chance;
    private final Map<Long, Long> demoted = new HashMap<>();

    Pct(Rng rng) {
        this(rng, rng.nextLogUniform(LEAST_CHANCE, GREATEST_CHANCE));
    }

    /** @param chance the probability that a delivery lowers the priority of the current channel */
    Pct(Rng rng, double chance) {
        super(rng);
        this.chance = chance;
    }

    @Override
    long key(Message message) {
        long channel = channel(message);
        Long behind = demoted.get(channel);
        return behind == null ? priority(channel) : behind;
    }

    @Override
    boolean chose(World world, Message message) {
        boolean demotes = rng.chance(chance);
        if (demotes) {
            demoted.put(channel(message), (Long.MAX_VALUE >>> 1) + world.deliveries());
        }
        return demotes;
    }
}
