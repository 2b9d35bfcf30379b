package dev.heddle.harness.run.routine;

import java.time.Duration;

/**
 * The simulated times that several kinds of trial share. A time that only one class needs is defined there, and those
 * of random executions are in {@code Profile}.
 */
public final class TrialDurations {
    /** The longest wait for a system to serve. Migrations and joining a cluster can take minutes. */
    public static final Duration MAX_STARTUP = Duration.ofMinutes(10);

    /** The time for the work that a service begins once it has started, such as loading its sample data. */
    public static final Duration AFTER_STARTUP = Duration.ofSeconds(5);

    /** The delay after which a service that has failed its first requests is taken to be ready. */
    public static final Duration LATE_START = Duration.ofMinutes(1);

    /**
     * The length of a crash, a pause, a partition or a slow call. It outlasts common timeouts and failure detectors, so
     * that the system has to react.
     */
    public static final Duration OUTAGE = Duration.ofSeconds(30);

    /** The longest wait for a reply. It is longer than a slow call. */
    public static final Duration REPLY_TIMEOUT = OUTAGE.multipliedBy(2);

    /** The longest delay that a backoff or a cache is expected to have. */
    public static final Duration LONGEST_DELAY = Duration.ofMinutes(10);

    private TrialDurations() {}
}
