package dev.heddle.minimizer;

import dev.heddle.harness.schedule.Schedule;
import java.util.List;
import java.util.Map;

/**
 * The result of minimizing a schedule.
 *
 * @param start the execution of the given schedule
 * @param execution the smallest execution
 * @param replays the number of candidates that were replayed
 * @param oneMinimal true if no single event, and no fault together with the event that ends it, can be removed
 * @param others one execution for each additional violation found
 * @param passed the last candidates that passed, with their numbers of steps, for the result's {@link Neighborhood}
 */
public record Minimized(
        Execution start,
        Execution execution,
        long replays,
        long nanos,
        boolean oneMinimal,
        Ending ending,
        List<Execution> others,
        Map<Schedule, Long> passed) {
    /** The reason minimization ended. */
    public enum Ending {
        /** The minimizer ran to completion. */
        DONE,
        /** The time limit was reached. */
        TIME,
        /** The execution is very long, and the limit on replayed steps was reached. */
        STEPS,
        /** {@link Minimizer#stop} was called. */
        STOPPED
    }
}
