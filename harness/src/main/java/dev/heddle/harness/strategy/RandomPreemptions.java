package dev.heddle.harness.strategy;

import dev.heddle.harness.delivery.Endpoint;
import dev.heddle.harness.event.Preempt;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The preemptions in one round of a scenario. No survey precedes the round, so near misses are detected as it runs, and
 * each preemption at a location makes the next one there less likely, as in TSVD (Li et al., SOSP 2019).
 */
public final class RandomPreemptions implements Preemptions.Preemptor {
    private final World world;
    private final Rng rng;
    private final double rate;
    private final Map<String, Double> ratesAtNearMisses = new HashMap<>();

    /** The preemptions that are left for near misses, and for other operations. */
    private int aimedLeft;
    private int othersLeft;

    /** The owner of the last operation if it was a near miss. Its next operation may complete a check-then-act. */
    private Endpoint afterNearMiss;

    /** @param rate the probability of the first preemption at a near miss */
    public RandomPreemptions(World world, double rate, Rng rng) {
        this.world = world;
        this.rate = rate;
        this.rng = rng;
        aimedLeft = rate == 0 ? 0 : Profile.MAX_PREEMPTIONS;
        othersLeft = rate == 0 ? 0 : rng.nextBetween(1, Profile.MAX_DEPTH);
    }

    @Override
    public boolean isActive() {
        return aimedLeft + othersLeft > 0;
    }

    @Override
    public boolean preempts(Preemptions.Reached operation, BooleanSupplier canStop) {
        String location = operation.site().location();
        boolean nearMiss = operation.sharing() == Preemptions.Sharing.CONFLICTING;
        boolean aimed = aimedLeft > 0 && (nearMiss || afterNearMiss == operation.owner());
        afterNearMiss = nearMiss ? operation.owner() : null;
        double probability = aimed ? ratesAtNearMisses.getOrDefault(location, rate)
                : othersLeft == 0 ? 0
                        : rate * rate * (operation.sharing() == Preemptions.Sharing.NONE ? Profile.ROUTINE : 1);
        int occurrence = world.preemptions().countInStep(operation);
        // A loop must not use up the preemptions.
        if (!rng.chance(probability * Math.min(1, (double) Profile.MAX_BURST / occurrence))
                || !world.model().hasWorkSoon() || !world.preemptions().insertBeforeStep(
                        new Preempt(operation.owner().name(), location, occurrence), canStop)) {
            return false;
        } else if (aimed) {
            aimedLeft--;
            ratesAtNearMisses.put(location, probability * Profile.DECAY);
        } else {
            othersLeft--;
        }
        return true;
    }
}
