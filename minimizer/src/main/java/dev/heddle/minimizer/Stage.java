package dev.heddle.minimizer;

import dev.heddle.harness.schedule.Schedule;

/**
 * The effect of one pass, or of exploration.
 *
 * @param replays the number of candidates that were replayed
 */
public record Stage(
        String pass,
        Schedule before,
        Schedule after,
        long replays,
        long nanos) {
    static final String EXPLORATION = "exploration";

    static Stage of(String pass, Execution before, Execution after, long replays, long nanos) {
        return new Stage(pass, before.schedule(), after.schedule(), replays, nanos);
    }
}
