package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.minimizer.Tuning;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Narrator;
import dev.heddle.report.explanation.Replays;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.runner.pipeline.Counterexample;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A failing execution of an existing test, with the results of the pipeline stages completed so far. */
final class TestCounterexample implements Counterexample {
    /** The length of the explained part of a livelock, as a multiple of a passing execution. */
    private static final int LIVELOCK_FACTOR = 4;
    /** The number of schedules in which to look for a pass of a multi-JVM spec. Each runs the whole spec. */
    private static final int SCHEDULES_OF_SPEC = 5;

    private final TestExecutor executor;
    private final String test;
    private final String stem;
    private final TestTally tally;
    private final FailureFiles files;
    private final InterleavingPlan plan;
    private final TestReplays replays;
    private final List<String> remarks = new ArrayList<>();
    private @Nullable Path schedule;
    private @Nullable Path page;
    private boolean repeats = true;
    private Examples examples;
    /** The shortest failing execution, or null if it has not been recorded. */
    private TestExecutor.@Nullable Recorded shortest;
    private boolean minimized;
    private Explanation explanation = Explanation.NONE;
    /** The delay that the shortest execution needs, if it has been measured. */
    private Optional<NeededDelay> delay = Optional.empty();

    /** A failing and a passing execution, either of which may be null. */
    private record Examples(@Nullable SuiteExecution failing, @Nullable SuiteExecution passing) {
        static final Examples NONE = new Examples(null, null);

        boolean isComplete() {
            return failing != null && passing != null;
        }

        SuiteExecution requireFailing() {
            return Objects.requireNonNull(failing);
        }
    }

    /** Saves the schedule of a tally's failure. */
    TestCounterexample(TestExecutor executor, String test, TestTally tally, FailureFiles files) {
        this.executor = executor;
        this.test = test;
        this.tally = tally;
        this.files = files;
        stem = stemOf(TestCheck.named(test), tally);
        plan = files.options().plan();
        replays = new TestReplays(executor, test);
        examples = new Examples(tally.requireFailing(), tally.passing);
        schedule = files.saveSchedule(stem, test, tally.requireFailing());
    }

    /** Returns the name of the files. A test has one failure of its own, but any number of other problems. */
    private static String stemOf(TestCheck check, TestTally tally) {
        boolean isOwnFailure = !check.isWarning() && !tally.isImprobable();
        return isOwnFailure ? check.test()
                : check.test() + "-" + Integer.toHexString(Objects.hashCode(tally.signature));
    }

    @Override
    public boolean screen() {
        // An accepted failure needs no explanation.
        if (tally.kept && tally.passing != null && tally.isListed()) {
            return false;
        }
        if (isOverLimit()) {
            // A loop within one step has no steps to explain. Its stack is reported instead.
            return tally.passing != null && tally.requireFailing().steps() > livelockSteps();
        }
        // If a stop request interrupted the replay, its result is inconclusive.
        SuiteExecution again = executor.replay(tally.requireFailing().interleaving(), test);
        repeats = again.failed(test) || executor.isStopped();
        return repeats;
    }

    /** Returns true if a whole replay would run until it reaches a limit, which takes too long. */
    private boolean isOverLimit() {
        return tally.requireFailing().excess(test) != null;
    }

    /** Returns the number of steps of a livelock that are explained. */
    private long livelockSteps() {
        return LIVELOCK_FACTOR * Objects.requireNonNull(tally.passing).steps();
    }

    @Override
    public void minimize() {
        if (isOverLimit() || executor.isStopped()) {
            return;
        }
        executor.untilOverdue(() -> {
            lookForPass();
            boolean isWorthMinimizing = isolate();
            if (isWorthMinimizing) {
                minimized = record(replays.shortest(examples.requireFailing()), this::failsAlike);
            }
        });
    }

    /** Looks for a passing execution if the search has tried only a few. */
    private void lookForPass() {
        if (tally.isOpen()) {
            TestSelection all = examples.requireFailing().interleaving().selection();
            // Run this test alone if possible, because the rest of a large class would take most of the time.
            TestSelection alone = alone();
            boolean failsAlone = failsAlike(executor.replay(Interleaving.fixed(alone, plan), test));
            TestSelection selection = failsAlone ? alone : all;
            boolean isSpec = examples.requireFailing().progress().isMultiJvm();
            int schedules = isSpec ? SCHEDULES_OF_SPEC : TestTally.FEWEST_SCHEDULES;
            examples = search(selection, schedules, examples);
        }
    }

    /** Excludes the class's other tests if possible. Returns false if the schedule should not be minimized. */
    private boolean isolate() {
        boolean canRunAlone = !test.equals(TestProgress.FIXTURE) && !examples.requireFailing().progress().isMultiJvm();
        // The other tests may be the reason why a failure is improbable.
        if (examples.passing != null && !tally.kept && canRunAlone && !tally.isImprobable()) {
            int executions =
                    plan.isTimed() ? Math.max(InterleavingPlan.EXECUTIONS, tally.executions) : plan.executions();
            Examples alone = search(alone(),
                    Math.max(TestTally.FEWEST_SCHEDULES, executions), Examples.NONE);
            if (alone.isComplete() && tally.executions == 1
                    && !alone.requireFailing().interleaving().deviations().isEmpty()) {
                // Only the default schedule was requested, so explaining a failure under another schedule would be
                // misleading.
                return false;
            }
            if (alone.isComplete()) {
                examples = alone;
            }
        }
        return examples.passing != null || tally.kept;
    }

    private TestSelection alone() {
        return examples.requireFailing().narrowedTo(TestCheck.named(test).test());
    }

    /** Runs executions until the test has both passed and reproduced the original failure. */
    private Examples search(TestSelection selection, int executions, Examples known) {
        Interleaving fixed = examples.requireFailing().interleaving().fixedFor(selection);
        Examples found = known;
        ClassChoicePoints points = ClassChoicePoints.NONE;
        long steps = 0;
        for (int i = 0; i < executions && !found.isComplete() && !executor.isStopped(); i++) {
            if (i >= TestTally.FEWEST_SCHEDULES && steps >= Tuning.TEST_STEPS) {
                break;
            }
            NumberedExecution execution = new NumberedExecution(plan.seed(), i);
            SuiteExecution executed = executor.search(fixed, test, execution, points);
            points = executed.points();
            steps += executed.steps();
            if (found.failing == null && failsAlike(executed)) {
                found = new Examples(executed, found.passing);
            }
            if (found.passing == null && executed.passed(test)) {
                found = new Examples(found.failing, executed);
            }
        }
        return found;
    }

    private boolean failsAlike(SuiteExecution executed) {
        return executed.failedAs(examples.requireFailing(), test);
    }

    /** Records a schedule, and saves it as the shortest. Returns false if it does not fail during recording. */
    private boolean record(Interleaving interleaving, Predicate<SuiteExecution> fails) {
        TestExecutor.Recorded recorded = executor.record(interleaving, test);
        if (!fails.test(recorded.executed())) {
            return false;
        }
        shortest = recorded;
        schedule = files.saveSchedule(stem, test, recorded.executed());
        return true;
    }

    @Override
    public void explain() {
        long startNanos = WallClock.nanos();
        executor.untilOverdue(isOverLimit() ? this::explainLivelock : this::explainShortest);
        files.listener().explained(explanation, executor::sourcePath, WallClock.nanos() - startNanos);
    }

    private void explainLivelock() {
        Violation livelock = tally.requireFailing().failure(test).violation();
        replays.addPassing(Objects.requireNonNull(tally.passing));
        explanation = Narrator.tell(replays.within(livelockSteps(), livelock), null,
                tally.requireFailing().interleaving().schedule(test), livelock, replays.passed(), executor::isStopped);
        remarks.add("Only the first " + Quantity.of(livelockSteps(), "step") + " were examined.");
    }

    private void explainShortest() {
        if (!minimized) {
            boolean failsAgain = record(examples.requireFailing().interleaving(), executed -> executed.failed(test));
            if (!failsAgain) {
                return;
            }
        }
        narrate(Objects.requireNonNull(shortest).executed());
    }

    private void narrate(SuiteExecution failing) {
        Interleaving interleaving = failing.interleaving();
        boolean dependsOnSeed = passesWithOtherSeed(interleaving);
        if (dependsOnSeed) {
            remarks.add("It passes in the same schedule with another seed: the result depends on random numbers, or"
                    + " on hash iteration order.");
        }
        if (examples.passing != null) {
            replays.addPassing(examples.passing);
        }
        Replays variants = passesSomehow() || tally.kept ? replays : replays.withoutVariants();
        explanation = Narrator.tell(variants, null, interleaving.schedule(test),
                failing.failure(test).violation(), replays.passed(), executor::isStopped);
        boolean dependsOnTiming = passesSomehow() && !dependsOnSeed && failing.isConcurrent(test);
        if (dependsOnTiming && !TestCheck.named(test).isWarning() && !failing.failure(test).isRace()) {
            describeDelay(failing);
        }
        failing.failedBefore(test).ifPresent(
                first -> remarks.add("The earlier test " + first + " failed too, and may have caused this failure."));
    }

    private void describeDelay(SuiteExecution shortened) {
        long maxNanos = shortened.maxDelayNanos();
        NeededDelay needed = delayOf(shortened);
        if (needed.exceeds(maxNanos) && !tally.isImprobable()) {
            // The minimizer counts deviations, and may have traded some of them for a longer delay.
            needed = delayOf(tally.requireFailing());
        }
        if (!executor.isStopped()) {
            delay = Optional.of(needed);
            remarks.add(needed.sentence(maxNanos));
        }
    }

    private NeededDelay delayOf(SuiteExecution failing) {
        return NeededDelay.measure(limit -> executor.passesWithin(limit, failing.interleaving(), test).isEmpty(),
                failing.maxDelayNanos());
    }

    /** Returns true if the shortest execution is known to need no longer delay than a busy machine gives. */
    boolean canHappenInPractice() {
        return delay.isPresent() && !delay.get().exceeds(tally.requireFailing().maxDelayNanos());
    }

    /** Replays a failing default schedule with the seed of the passing example. Returns true if the test passes. */
    private boolean passesWithOtherSeed(Interleaving failing) {
        if (examples.passing == null || !failing.deviations().isEmpty()) {
            return false;
        }
        return executor.replay(failing.withSeed(examples.passing.interleaving().seed()), test).passed(test);
    }

    @Override
    public void save() {
        if (shortest != null) {
            SuiteExecution failing = shortest.executed();
            Outcome failed = new Outcome.Violated(failing.failure(test).violation());
            SpaceTime diagram = new SpaceTime(FailureFiles.schedule(test, failing), shortest.record(), failed);
            RecordedExecution execution = RecordedExecution.of("failing", diagram, explanation, executor::source);
            page = files.savePage(stem, test, failing, execution, saved().replay());
        }
    }

    @Override
    public @Nullable Path schedule() {
        return schedule;
    }

    TestVerdict.Saved saved() {
        String replay = schedule == null ? "" : files.options().replayCommand().apply(schedule);
        return new TestVerdict.Saved(schedule, page, replay);
    }

    /** Returns false if the failure did not reproduce under the same schedule. */
    boolean repeats() {
        return repeats;
    }

    /** Returns true if the test is known to pass under some schedule. */
    boolean passesSomehow() {
        return examples.passing != null || (minimized && replays.hasPassed());
    }

    Optional<SuiteExecution> shortest() {
        return Optional.ofNullable(shortest).map(TestExecutor.Recorded::executed);
    }

    /** Returns the explanation, which is empty if the failure was not replayed. */
    Explanation explanation() {
        return explanation;
    }

    /** Returns the explanation without its headline, plus any additional notes. */
    List<String> lines() {
        return Stream.concat(explanation.body().stream(), remarks.stream()).toList();
    }
}
