package dev.heddle.system.suite;

import dev.heddle.harness.world.error.UncontrolledBehavior;

/**
 * The result of one test in one execution.
 *
 * @param thrown the reason why the test failed or was skipped, or null
 * @param uncontrolled the reason why the test is unsupported, or the limit that a failed test exceeded; or null
 * @param jvm the JVM of a multi-JVM spec that has reported the result, or an empty string
 */
public record TestResult(Status status, Throwable thrown, UncontrolledBehavior uncontrolled, String jvm) {

    TestResult(Status status, Throwable thrown, UncontrolledBehavior uncontrolled) {
        this(status, thrown, uncontrolled, "");
    }

    TestResult in(String reportingJvm) {
        return new TestResult(status, thrown, uncontrolled, reportingJvm);
    }

    /** The ways in which a test can end. If a test reports two results, the one that is declared later here wins. */
    public enum Status {
        SKIPPED, PASSED, FAILED, UNSUPPORTED
    }
}
