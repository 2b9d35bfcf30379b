package dev.heddle.runner.suite;

/**
 * The statistics that determine whether a class runs more schedules.
 *
 * @param openTests the tests whose outcome may change with more schedules
 * @param settledFailures the tests that are known to be flaky, or have failed in many schedules, plus warnings
 * @param over true if the class needs no more schedules
 */
record ClassProgress(
        int interleavings, int distinctSchedules, int tests, long openTests, long failingTests,
        long settledFailures,
        boolean over) {
    static final ClassProgress NONE = new ClassProgress(0, 0, 0, 0, 0, 0, false);

    ClassProgress ended() {
        return new ClassProgress(interleavings, distinctSchedules, tests, openTests, failingTests, settledFailures,
                true);
    }
}
