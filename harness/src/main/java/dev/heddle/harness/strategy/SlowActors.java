package dev.heddle.harness.strategy;

import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import java.util.HashMap;
import java.util.Map;

/**
 * The actors and threads that wait before each of their steps in one test. Their typical waits differ by orders of
 * magnitude, and so act like the priorities of PCT (Burckhardt et al., ASPLOS 2010).
 */
final class SlowActors {
    /** Each test draws the fraction of actors that are slow from this range. */
    private static final LogUniform SHARE = new LogUniform(0.15, 0.5);
    private static final LogUniform TYPICAL_MICROS = new LogUniform(50, 6_000);

    /** The number of waits after which an actor's waits are halved, so that a busy actor leaves time for others. */
    private static final double WAITS_UNTIL_HALVED = 3;

    private final Rng rng;
    private final long seed;
    private final double share;
    private final Map<String, Integer> waits = new HashMap<>();

    SlowActors(Rng rng) {
        this.rng = rng;
        seed = rng.nextLong();
        share = SHARE.next(rng);
    }

    boolean contains(String actor) {
        return typicalMicros(actor) > 0;
    }

    /** Draws the next wait of an actor. Returns 0 if the actor is not slow. */
    double nextWaitMicros(String actor) {
        double typical = typicalMicros(actor);
        return typical == 0
                ? 0
                : typical * (0.5 + rng.nextDouble()) / (1 + waits.merge(actor, 1, Integer::sum) / WAITS_UNTIL_HALVED);
    }

    private double typicalMicros(String actor) {
        Rng own = Rng.ofExecution(seed, actor.hashCode());
        return own.chance(share) ? TYPICAL_MICROS.next(own) : 0;
    }
}
