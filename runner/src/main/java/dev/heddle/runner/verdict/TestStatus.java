package dev.heddle.runner.verdict;

/** The results of a test that all build tools know. A skipped test has neither passed nor failed. */
public enum TestStatus {
    PASSED,
    FAILED,
    SKIPPED
}
