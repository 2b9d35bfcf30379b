package dev.heddle.harness.run;

import dev.heddle.harness.world.phase.PhaseView;
import java.time.Duration;

/**
 * The length of an execution, from the moment at which the system is ready until the recovery
 * phase. If there are several rounds, each has this length.
 *
 * @param deliveries the maximum number of deliveries
 * @param nanos the maximum simulated time, or {@link Long#MAX_VALUE} if only deliveries count
 * @param rounds the number of rounds in simulated time
 * @param singleRound true if exactly one round was requested, so that the sweep must not add any
 * @param extensible true if a few rounds may exceed the time, in order to reach slow timers
 */
public record Limits(long deliveries, long nanos, int rounds, boolean singleRound, boolean extensible) {
    /** The default maximum number of deliveries, for targets without a time limit. */
    public static final int DEFAULT_DELIVERIES = 500;

    /** The limits used if a target does not set any. */
    public static final Limits DEFAULT = ofDeliveries(DEFAULT_DELIVERIES);

    /** The lowest delivery limit for time-limited executions. It only ends executions in which time barely advances. */
    private static final long SAFETY_DELIVERIES = 200_000;
    private static final long SAFETY_DELIVERIES_PER_MILLISECOND = 2;

    public Limits {
        if (deliveries < 1 || nanos < 1 || rounds < 1) {
            throw new IllegalArgumentException("execution limits must be positive");
        }
    }

    /** Creates the limits of an execution with one round. */
    public Limits(long deliveries, long nanos) {
        this(deliveries, nanos, 1, false, false);
    }

    public Limits withRounds(int count) {
        return new Limits(deliveries, nanos, count, count == 1, extensible);
    }

    /** Returns these limits with the rounds of others. */
    public Limits withRoundsOf(Limits other) {
        return new Limits(deliveries, nanos, other.rounds, other.singleRound, extensible);
    }

    public Limits asExtensible() {
        return new Limits(deliveries, nanos, rounds, singleRound, true);
    }

    public static Limits ofDeliveries(long deliveries) {
        return new Limits(deliveries, Long.MAX_VALUE);
    }

    /** Returns a simulated time limit with a generous delivery limit. */
    public static Limits ofTime(Duration time) {
        return new Limits(
                Math.max(SAFETY_DELIVERIES, SAFETY_DELIVERIES_PER_MILLISECOND * time.toMillis()), time.toNanos());
    }

    /** Returns true if there is a time limit. */
    public boolean timed() {
        return nanos != Long.MAX_VALUE;
    }

    public boolean deliveriesUsedUp(PhaseView phases) {
        return phases.deliveriesInRound() >= deliveries;
    }

    public boolean timeUsedUp(PhaseView phases) {
        return phases.roundElapsedNanos() >= nanos;
    }
}
