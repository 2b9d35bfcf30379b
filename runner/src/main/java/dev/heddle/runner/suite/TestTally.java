package dev.heddle.runner.suite;

import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The results of one test so far. */
final class TestTally {
    /** The number of schedules after which a test that has failed in all of them is not expected to pass. */
    static final int FEWEST_SCHEDULES = 20;

    /** The number of executions in which the test has passed or failed. */
    int executions;
    int failures;
    /** The number of the first execution in which the test failed, or null. */
    @Nullable
    Long firstFailed;
    /** The reason why the test is unsupported, or null. */
    @Nullable
    UncontrolledBehavior rejection;

    /** True if the framework deliberately skipped the test. */
    boolean skipped;
    /** The reason why this concurrent test ran in only one schedule, with the remedy; empty if it ran in more. */
    Optional<String> whyOneSchedule = Optional.empty();

    /** A failing trial, preferably one in which no other test failed first; or null. */
    @Nullable
    Trial failing;

    /** True if {@link #failing} is the replay of a regression schedule. */
    boolean kept;

    /** The notes about regression schedules that were recorded with another JDK or other servers. */
    final Set<String> otherVersions = new TreeSet<>();

    /** A passing trial, or null. */
    @Nullable
    Trial passing;

    /** The signatures of all failures. */
    final Set<String> signatures = new TreeSet<>();

    /** The signature of {@link #failing}. */
    @Nullable
    String signature;

    private final Function<Trial, String> signatureOf;
    private final Predicate<String> listed;

    /** The sources of a failing trial. */
    private enum Source {
        EXECUTION,
        /** An execution in which, unlike in {@link #failing}, no other test failed first. */
        CLEARER_EXECUTION,
        REGRESSION_SCHEDULE
    }

    /** Creates the tally for a test with no known failures. */
    TestTally() {
        this(trial -> "", any -> false);
    }

    /** @param listed accepts the signatures of the test's known failures */
    TestTally(Function<Trial, String> signatureOf, Predicate<String> listed) {
        this.signatureOf = signatureOf;
        this.listed = listed;
    }

    /** Counts the result of a search execution. */
    void add(String test, Trial trial, int execution) {
        if (trial.passed(test) || trial.failed(test)) {
            executions++;
        }
        if (!trial.failed(test)) {
            addOther(test, trial);
            return;
        }
        failures++;
        assert failures <= executions : test + " has more failures than executions";
        if (firstFailed == null) {
            firstFailed = (long) execution;
        }
        // A regression schedule that fails is not replaced for the sake of clarity.
        boolean isClearer = failing != null && !kept && isClearer(trial, failing, test);
        addFailure(trial, isClearer ? Source.CLEARER_EXECUTION : Source.EXECUTION);
    }

    private void addFailure(Trial trial, Source source) {
        String ofTrial = signatureOf.apply(trial);
        signatures.add(ofTrial);
        if (showsInstead(ofTrial, source)) {
            failing = trial;
            signature = ofTrial;
            kept = source == Source.REGRESSION_SCHEDULE;
        }
    }

    /** Returns true if another failure is to replace {@link #failing}. A known failure never hides a new one. */
    private boolean showsInstead(String otherSignature, Source source) {
        if (failing == null) {
            return true;
        }
        boolean isOtherListed = listed.test(otherSignature);
        if (isOtherListed != isListed()) {
            return !isOtherListed;
        }
        return source != Source.EXECUTION;
    }

    boolean hasFailed() {
        return failing != null;
    }

    /** Returns the failing trial of a test that {@linkplain #hasFailed has failed}. */
    Trial requireFailing() {
        return Objects.requireNonNull(failing, "the test has not failed");
    }

    /** Returns true if the signature of the test's failure in a trial has been recorded before. */
    boolean hasFailedAs(Trial trial) {
        return signatures.contains(signatureOf.apply(trial));
    }

    /** Returns true if the test has failed, but only in known ways. */
    boolean isListed() {
        return failing != null && listed.test(signature);
    }

    /**
     * Returns true if an earlier failure may have caused the test to fail in the second trial, but not in the first.
     */
    private static boolean isClearer(Trial trial, Trial other, String test) {
        return !trial.throttled() && trial.excess(test) == null && trial.failedBefore(test).isEmpty()
                && other.failedBefore(test).isPresent();
    }

    /** Records the result of a regression schedule. */
    void addKept(String test, Trial trial) {
        if (trial.failed(test)) {
            addFailure(trial, Source.REGRESSION_SCHEDULE);
        } else if (trial.isInconclusive(test)) {
            // A search can go without one schedule, but this schedule was requested and has not been checked.
            rejection = trial.uncontrolled(test);
        } else {
            addOther(test, trial);
        }
    }

    /**
     * Returns true if the test is flaky, or has failed in so many schedules that it is not expected to pass. A known
     * failure is not conclusive, because further schedules may reveal a new failure.
     */
    boolean isSettledFailure() {
        return failing != null && !isListed() && (passing != null || executions >= FEWEST_SCHEDULES);
    }

    /** Returns true if further schedules may change the outcome. */
    boolean isOpen() {
        return executions > 0 && !isSettledFailure();
    }

    /** Returns true if the test has no result at all. */
    boolean isEmpty() {
        return failing == null && passing == null && rejection == null && !skipped;
    }

    private void addOther(String test, Trial trial) {
        if (trial.passed(test)) {
            if (passing == null) {
                passing = trial;
            }
        } else if (trial.rejection(test) != null) {
            rejection = trial.rejection(test);
        } else {
            skipped = true;
        }
    }
}
