package dev.heddle.harness.search;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.StartFailure;
import java.util.function.Supplier;

/** The search, as a worker sees it. */
interface Supervisor {
    /** Returns true if a job may begin another execution or trial. */
    boolean needs(Job job);

    /** Returns true if a job must end at once. Called at every step. */
    boolean cancels(Job job);

    /** Returns true if the user has accepted the failures with the given signature. */
    boolean accepts(String signature);

    /** Returns true if a violation fails the search, which goes on even so, to look for others. */
    boolean keepsGoingAfter(FailingExecution failing);

    /** Returns false if executions must end at their first violation, even if that does not spoil them. */
    boolean goesPastViolations();

    /** Records a failed start. Throws a {@link HookError} if the search must end with it. */
    default void startFailed(Job job, StartFailure start) {}

    /** Records an execution that has left a property undecided. The supplier is called at once, or never. */
    default void undecided(Job job, Supplier<Schedule> schedule) {}

    void count(Job job, Tally results);

    /** Records a failure. Returns true if it ends the search. */
    boolean found(Job job, FailingExecution failing);
}
