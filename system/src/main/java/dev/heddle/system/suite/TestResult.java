package dev.heddle.system.suite;

import dev.heddle.harness.world.error.UncontrolledBehavior;

/**
 * The result of one test in one execution.
 *
 * @param thrown the reason why the test failed or was skipped, or null
 * @param uncontrolled the reason why the test is unsupported, or the limit that a failed test exceeded; or null
 */
public record TestResult(Status status, Throwable thrown, UncontrolledBehavior uncontrolled) {
    /** The ways in which a test can end. If a test reports two results, the one that is declared later here wins. */
    public enum Status {
        SKIPPED, PASSED, FAILED, UNSUPPORTED
    }
}
