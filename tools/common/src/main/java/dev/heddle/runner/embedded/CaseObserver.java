package dev.heddle.runner.embedded;

import dev.heddle.runner.UsageException;
import dev.heddle.runner.result.FailureSummary;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.run.RunObserver;

/** The observer that passes a scenario's test cases on to a test framework, and logs each violation at once. */
final class CaseObserver implements RunObserver {
    private final CallingTest test;
    private final TestLog log;
    private final CaseReporter reporter;
    private boolean withinCase;

    CaseObserver(CallingTest test, TestLog log, CaseReporter reporter) {
        this.test = test;
        this.log = log;
        this.reporter = reporter;
    }

    @Override
    public void caseStarted(String name) {
        withinCase = true;
        reporter.started(name);
    }

    @Override
    public void caseEnded(TestCase ended) {
        withinCase = false;
        reporter.ended(() -> test.announce(ended));
    }

    /** Ends the current case with a mistake that has ended the run, or throws the mistake if no case is running. */
    void aborted(UsageException mistake) {
        if (!withinCase) {
            throw mistake;
        }
        reporter.ended(() -> {
            throw mistake;
        });
    }

    @Override
    public void found(FailureSummary failure) {
        failure.violation().ifPresent(violation -> log.failed(violation.headline()));
    }

    @Override
    public void regressionFailed(String headline) {
        log.failed(headline);
    }

    @Override
    public void saved(String message) {
        log.note(message);
    }
}
