package dev.heddle.runner.verdict;

import dev.heddle.report.junit.TestReport;
import dev.heddle.runner.process.ExitCode;
import java.util.Locale;

/**
 * The status of a run, a search, a replay or an existing test. It determines the exit code, and the result that a build
 * shows. Reports list the statuses in the order of this declaration.
 */
public enum Status {
    INTERRUPTED(ExitCode.INTERRUPTED, TestReport.Status.ERROR),
    /** Heddle has a bug, or its JVM ended without a result. */
    INTERNAL_ERROR(ExitCode.INTERNAL, TestReport.Status.ERROR),
    /** The scenario, a schedule or the settings have a mistake. */
    INVALID(ExitCode.USAGE, TestReport.Status.ERROR),
    /** A replay could not follow its schedule, or a failure did not repeat. */
    DIVERGED(ExitCode.DIVERGED, TestReport.Status.FAILED),
    /** A replay followed its schedule, but the recorded violation did not occur. */
    NOT_REPRODUCED(ExitCode.NOT_REPRODUCED, TestReport.Status.FAILED),
    /** A property was violated; or a test failed under every schedule tried, or could not be run. */
    FAILED(ExitCode.VIOLATION, TestReport.Status.FAILED),
    /** A test failed under some schedules. */
    FLAKY(ExitCode.VIOLATION, TestReport.Status.FAILED),
    /** The code needs something that Heddle cannot simulate. */
    UNSUPPORTED(ExitCode.UNSUPPORTED, TestReport.Status.FAILED),
    /** Nothing failed, but an obligation was not met. */
    INCONCLUSIVE(ExitCode.INCONCLUSIVE, TestReport.Status.FAILED),
    /** A test needs something that Heddle cannot simulate, and the user accepts that. */
    ACCEPTED(ExitCode.OK, TestReport.Status.SKIPPED),
    /** There were failures, but all of them are accepted. */
    KNOWN(ExitCode.OK, TestReport.Status.SKIPPED),
    /** A test passed, although it is listed as an accepted failure, with a schedule in which it used to fail. */
    FIXED(ExitCode.OK, TestReport.Status.PASSED),
    PASSED(ExitCode.OK, TestReport.Status.PASSED),
    /** A test needs an image that Heddle lacks, and skips itself if there is no Docker. */
    NEEDS_DOCKER(ExitCode.OK, TestReport.Status.SKIPPED),
    SKIPPED(ExitCode.OK, TestReport.Status.SKIPPED);

    private final int exit;
    private final TestReport.Status inReport;

    Status(int exit, TestReport.Status inReport) {
        this.exit = exit;
        this.inReport = inReport;
    }

    /** Returns the {@link ExitCode} of a run with this status. */
    public int exit() {
        return exit;
    }

    /** Returns the result that a build tool shows. */
    public TestReport.Status inReport() {
        return inReport;
    }

    public boolean failsBuild() {
        return exit != ExitCode.OK;
    }

    /** Returns the name used in reports. */
    public String id() {
        return switch (this) {
            case KNOWN -> "known to fail";
            case ACCEPTED -> "accepted as unsupported";
            case NEEDS_DOCKER -> "skipped without Docker";
            default -> name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }

    /** Returns the status that a test would have if the user had accepted nothing. */
    public Status ignoringAcceptance() {
        return switch (this) {
            case KNOWN -> FLAKY;
            case ACCEPTED -> UNSUPPORTED;
            case FIXED -> PASSED;
            default -> this;
        };
    }
}
