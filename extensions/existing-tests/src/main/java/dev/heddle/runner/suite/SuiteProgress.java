package dev.heddle.runner.suite;

import dev.heddle.harness.support.text.Quantity;
import dev.heddle.runner.settings.InterleavingPlan;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The state of a running suite.
 *
 * @param done the fraction of the work that is done, from 0 to 1
 * @param interleavings the number of schedules run, each covering a whole class
 * @param nanosLeft the remaining real time; negative if it is unknown or used up
 */
record SuiteProgress(double done, long tests, long interleavings, long failing, long nanosLeft) {
    private static final int BAR_WIDTH = 20;

    /** @param budgetNanos the time that is left of the plan's budget */
    static SuiteProgress of(List<ClassRun> runs, InterleavingPlan plan, long spentNanos, long budgetNanos) {
        List<ClassProgress> classes = runs.stream().map(ClassRun::classProgress).toList();
        double done;
        long nanosLeft;
        if (plan.isTimed()) {
            done = (double) spentNanos / Math.max(1, spentNanos + Math.max(0, budgetNanos));
            nanosLeft = budgetNanos;
        } else {
            done = classes.stream()
                    .mapToDouble(one -> one.over() ? 1 : (double) one.interleavings() / Math.max(1, plan.executions()))
                    .average().orElse(1);
            // The first executions are slowed by class loading, so an early estimate would be far too high.
            nanosLeft = done < 0.1 ? -1 : (long) (spentNanos * (1 - done) / done);
        }
        return new SuiteProgress(done, classes.stream().mapToLong(ClassProgress::tests).sum(),
                classes.stream().mapToLong(ClassProgress::interleavings).sum(),
                classes.stream().mapToLong(ClassProgress::failingTests).sum(), nanosLeft);
    }

    /** Returns a line such as {@code [#####---------------] 214 tests, 1,200 schedules, 1 failing, 7:30 left}. */
    String line() {
        int filled = (int) (done * BAR_WIDTH);
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nanosLeft);
        return "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] " + Quantity.of(tests, "test") + ", "
                + Quantity.of(interleavings, "schedule")
                + (failing == 0 ? "" : ", " + Quantity.of(failing) + " failing")
                + (nanosLeft <= 0 ? "" : String.format(Locale.ROOT, ", %d:%02d left", seconds / 60, seconds % 60));
    }
}
