package dev.heddle.runner.verdict;

/** The test results that all build tools support. A skipped test has neither passed nor failed. */
public enum TestStatus {
    PASSED,
    FAILED,
    SKIPPED
}
