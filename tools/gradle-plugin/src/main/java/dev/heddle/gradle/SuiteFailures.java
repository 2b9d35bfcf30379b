package dev.heddle.gradle;

import org.gradle.api.logging.Logging;
import org.gradle.api.tasks.testing.TestDescriptor;
import org.gradle.api.tasks.testing.TestListener;
import org.gradle.api.tasks.testing.TestResult;

/** The listener that prints the causes of a failure outside any test class, which Gradle leaves out of its log. */
final class SuiteFailures implements TestListener {
    @Override
    public void afterSuite(TestDescriptor suite, TestResult result) {
        if (suite.getClassName() == null) {
            for (Throwable failure : result.getExceptions()) {
                for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                    Logging.getLogger(SuiteFailures.class).error((cause == failure ? "" : "  caused by ") + cause);
                }
            }
        }
    }

    @Override
    public void beforeSuite(TestDescriptor suite) {}

    @Override
    public void beforeTest(TestDescriptor test) {}

    @Override
    public void afterTest(TestDescriptor test, TestResult result) {}
}
