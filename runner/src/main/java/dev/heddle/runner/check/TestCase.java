package dev.heddle.runner.check;

import dev.heddle.harness.world.error.HookError;
import dev.heddle.runner.UsageException;

/**
 * One test case in a check: a saved schedule, or a search.
 *
 * @param name the name for reports and IDEs
 */
public record TestCase(String name, Runnable work, CallingTest test) {
    /**
     * Runs the case. Strips Heddle's stack frames from errors in the scenario or the settings.
     *
     * @throws AssertionError if an invariant is violated
     * @throws StaleScheduleException if the case can neither pass nor fail
     */
    public void run() {
        try {
            work.run();
        } catch (UsageException | HookError mistake) {
            throw test.mistake(mistake);
        }
    }
}
