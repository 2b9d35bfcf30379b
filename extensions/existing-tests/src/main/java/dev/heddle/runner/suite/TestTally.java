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
    /** The evidence that this concurrent test lacks, because its search has ended early or was incomplete. */
    Optional<Gap> gap = Optional.empty();
    /** The reason why a regression schedule of this test could not be checked. */
    Optional<Gap> uncheckedSchedule = Optional.empty();
    /** A failing execution, preferably one in which no other test failed first; or null. */
    @Nullable
    SuiteExecution failing;

    /** True if {@link #failing} is the replay of a regression schedule. */
    boolean kept;

    /** The notes about regression schedules that were recorded with another JDK or other servers. */
    final Set<String> otherVersions = new TreeSet<>();

    /** A passing execution, or null. */
    @Nullable
    SuiteExecution passing;

    /** The signatures of all failures. */
    final Set<String> signatures = new TreeSet<>();

    /** The signature of {@link #failing}. */
    @Nullable
    String signature;

    private final Function<SuiteExecution, String> signatureOf;
    private final Predicate<String> listed;
    private boolean improbable;

    /**
     * Missing evidence.
     *
     * @param message the words that follow the test's name
     * @param advice the reason, and the remedy
     */
    record Gap(String message, String advice) {}

    /** The sources of a failing execution. */
    private enum Source {
        EXECUTION,
        /** An execution in which, unlike in {@link #failing}, no other test failed first. */
        CLEARER_EXECUTION,
        REGRESSION_SCHEDULE
    }

    /** Creates the tally for a test with no known failures. */
    TestTally() {
        this(executed -> "", any -> false);
    }

    /** @param listed accepts the signatures of the test's known failures */
    TestTally(Function<SuiteExecution, String> signatureOf, Predicate<String> listed) {
        this.signatureOf = signatureOf;
        this.listed = listed;
    }

    /** Creates the tally for failures that need a longer delay than a busy machine gives. */
    static TestTally ofImprobable(String signature, Predicate<String> listed) {
        TestTally tally = new TestTally(execution -> signature, listed);
        tally.improbable = true;
        return tally;
    }

    /** Counts the result of a search execution. */
    void add(String test, SuiteExecution executed, int execution) {
        if (executed.passed(test) || executed.failed(test)) {
            executions++;
        }
        if (!executed.failed(test)) {
            addOther(test, executed);
            return;
        }
        failures++;
        assert failures <= executions : test + " has more failures than executions";
        if (firstFailed == null) {
            firstFailed = (long) execution;
        }
        // A regression schedule that fails is not replaced for the sake of clarity.
        boolean isClearer = failing != null && !kept && isClearer(executed, failing, test);
        addFailure(executed, isClearer ? Source.CLEARER_EXECUTION : Source.EXECUTION);
    }

    /** Makes a tally of improbable failures refer to all executions of its test. */
    void takePassesOf(TestTally all) {
        executions = all.executions;
        passing = all.passing;
    }

    /** Turns a pass into a failure, because an improbable failure has shrunk to one that needs only a short delay. */
    void addMinimized(SuiteExecution executed, @Nullable Long execution) {
        failures++;
        confirm(executed, execution);
    }

    /** Records a failing execution that has already been counted. */
    void confirm(SuiteExecution executed, @Nullable Long execution) {
        firstFailed = execution;
        addFailure(executed, Source.EXECUTION);
    }

    private void addFailure(SuiteExecution executed, Source source) {
        String ofExecution = signatureOf.apply(executed);
        signatures.add(ofExecution);
        if (showsInstead(ofExecution, source)) {
            failing = executed;
            signature = ofExecution;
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

    /** Returns the failing execution of a test that {@linkplain #hasFailed has failed}. */
    SuiteExecution requireFailing() {
        return Objects.requireNonNull(failing, "the test has not failed");
    }

    /** Returns true if the signature of the test's failure in an execution has been recorded before. */
    boolean hasFailedAs(SuiteExecution executed) {
        return signatures.contains(signatureOf.apply(executed));
    }

    /** Returns true if the test's failure in an execution is a known one. */
    boolean lists(SuiteExecution executed) {
        return listed.test(signatureOf.apply(executed));
    }

    /** Returns true if the failures need a longer delay than a busy machine gives. */
    boolean isImprobable() {
        return improbable;
    }

    /** Returns true if the test has failed, but only in known ways. */
    boolean isListed() {
        return failing != null && listed.test(signature);
    }

    /**
     * Returns true if an earlier failure may have caused the test to fail in the second execution, but not the first.
     */
    private static boolean isClearer(SuiteExecution executed, SuiteExecution other, String test) {
        return !executed.throttled() && executed.excess(test) == null && executed.failedBefore(test).isEmpty()
                && other.failedBefore(test).isPresent();
    }

    /** Records the result of a regression schedule. */
    void addKept(String test, SuiteExecution executed) {
        if (executed.failed(test)) {
            addFailure(executed, Source.REGRESSION_SCHEDULE);
        } else if (executed.isInconclusive(test)) {
            // A search can go without one schedule, but this schedule was requested and has not been checked.
            rejection = executed.uncontrolled(test);
        } else {
            addOther(test, executed);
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

    private void addOther(String test, SuiteExecution executed) {
        if (executed.passed(test)) {
            if (passing == null) {
                passing = executed;
            }
        } else if (executed.rejection(test) != null) {
            rejection = executed.rejection(test);
        } else {
            skipped = true;
        }
    }
}
