package dev.heddle.harness.run;

import dev.heddle.harness.schedule.Timing;
import java.time.Duration;
import java.util.Map;

/**
 * A target's default settings for fuzzing.
 *
 * @param timing when timers may fire
 * @param commands the maximum number of client commands per execution; -1 draws a number for each execution
 * @param weights the weights by move name; all others are drawn
 * @param maxClockSkew the maximum offset of a node's clocks
 * @param recoveryShare the fraction of executions with a recovery phase, if the target supports it
 * @param limits the length of an execution
 * @param reaction the simulated time that the target takes to react to a fault, such as the timeout of its failure
 *     detector; zero if it reacts to messages only
 */
public record Preferences(
        Timing timing, int commands, Map<String, Double> weights, Duration maxClockSkew, double recoveryShare,
        Limits limits, Duration reaction) {
    /**
     * The default fraction of executions with a recovery phase. It is low because that phase can dominate the run time.
     */
    private static final double DEFAULT_RECOVERY_SHARE = 0.1;

    /** The defaults: all weights are random, and clocks are off by at most half a second. */
    public static final Preferences DEFAULT =
            new Preferences(Timing.ASYNCHRONOUS, -1, Map.of(), Duration.ofMillis(500), DEFAULT_RECOVERY_SHARE,
                    Limits.DEFAULT, Duration.ZERO);

    public Preferences {
        if (maxClockSkew.isNegative() || maxClockSkew.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(
                    "the maximum clock skew must be between 0 and 1 day, was " + maxClockSkew);
        }
        if (!(recoveryShare > 0 && recoveryShare <= 1)) {
            throw new IllegalArgumentException("the fraction of executions with a recovery phase must be above 0 and"
                    + " at most 1, was " + recoveryShare);
        }
        weights = Map.copyOf(weights);
        weights.forEach((move, weight) -> {
            if (!MoveNames.all().contains(move)) {
                throw new IllegalArgumentException("unknown weight '" + move + "' (known weights: "
                        + String.join(", ", MoveNames.all()) + ")");
            } else if (!(weight >= 0 && weight < Double.POSITIVE_INFINITY)) {
                throw new IllegalArgumentException("the weight of " + move + " must be 0 or more, was " + weight);
            }
        });
    }
}
