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

    /** Returns true if the number of deliveries or externals changed. */
    public boolean changed() {
        return before.deliveries() != after.deliveries() || before.externals() != after.externals();
    }

    public boolean exploring() {
        return pass.equals(EXPLORATION);
    }

    static Stage of(String pass, Execution before, Execution after, long replays, long nanos) {
        return new Stage(pass, before.schedule(), after.schedule(), replays, nanos);
    }

    /** Returns this stage and the next one as a single stage. */
    public Stage then(Stage next) {
        return new Stage(pass, before, next.after, replays + next.replays, nanos + next.nanos);
    }
}
