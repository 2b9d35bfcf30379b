package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.watchdog.WallClock;
import dev.heddle.harness.world.thread.LoopThrottle;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the tests of one class under many schedules, and counts their results.
 *
 * <p>Each execution runs the whole class, as a build would, so fixtures work as usual and tests may depend on each
 * other.
 */
final class ClassSearch {
    /** The number of extra schedules for a test whose only failure was exceeding a limit. Each may take seconds. */
    private static final int SCHEDULES_AFTER_EXCESS = 3;

    /** The number of schedules after which a test that has failed in all of them is not expected to pass. */
    static final int FEWEST_SCHEDULES = 20;

    /** A test filter that matches no test, so that an execution runs all tests but does not check their threads. */
    private static final String TESTS_ONLY = "(tests)";

    final Set<Remark> remarks = ConcurrentHashMap.newKeySet();
    final ThreadWarnings warnings = new ThreadWarnings();

    private final SuiteOptions options;
    private final BooleanSupplier stopped;
    private final TestSignatures signatures;
    private final Map<String, TestTally> tallies = new LinkedHashMap<>();

    /** The names by which the framework can select tests, in order. */
    private final Set<String> known = new LinkedHashSet<>();
    /** The tests that no longer run because they, or tests that they need, could not finish; with that trial. */
    private final Map<String, Trial> retired = new LinkedHashMap<>();
    /** The tests that need no more schedules, because these cannot differ, or cannot change the outcome. */
    private final Set<String> finished = new HashSet<>();
    /** The finished tests that no longer run. The others still do, because some test needs them. */
    private final Set<String> omitted = new HashSet<>();
    /** The tests that were planned in an execution that ended normally. */
    private final Set<String> offered = new HashSet<>();

    /** The retired tests that pass only if they are throttled. */
    private final Set<String> busy = new HashSet<>();

    /** The excluded tests that have already been retried to see whether they pass quickly in another schedule. */
    private final Set<String> retried = new HashSet<>();
    /** The trials that finished before a lower-numbered trial. Results are counted in numerical order. */
    private final Map<Integer, Trial> uncounted = new HashMap<>();
    private final Set<Long> fingerprints = new HashSet<>();
    private TestSelection selection;
    /** The trial of the default schedule, or null. */
    private Trial first;
    private int interleavings;
    private int repetitions;
    private long spentNanos;
    /** The executor of the thread that holds the lock. */
    private TestExecutor executor;

    private volatile ClassProgress classProgress = new ClassProgress(0, 0, 0, 0, 0, 0, false);
    /** The tests that the next execution is expected to run. */
    private volatile TestSelection upcoming;
    private volatile ClassSurvey survey = ClassSurvey.NONE;
    private volatile String focus = "";

    ClassSearch(TestSelection selection, SuiteOptions options, BooleanSupplier stopped) {
        this.stopped = stopped;
        this.selection = selection;
        this.options = options;
        signatures = new TestSignatures(options.classes());
    }

    ClassProgress classProgress() {
        return classProgress;
    }

    /**
     * Runs a schedule. Number 0 includes the regression schedules, and must finish before any other starts.
     * Thread-safe.
     */
    void run(TestExecutor own, int number) {
        long startNanos = WallClock.nanos();
        Trial trial = number == 0 ? null : search(own, upcoming, number, survey.throttle());
        synchronized (this) {
            executor = own;
            uncounted.put(number, trial);
            for (; uncounted.containsKey(interleavings); interleavings++) {
                Trial early = uncounted.remove(interleavings);
                if (interleavings == 0) {
                    begin();
                } else if (!isOver()) {
                    execute(interleavings, early);
                    finishFailedTests();
                }
            }
            spentNanos += WallClock.nanos() - startNanos;
            upcoming = selected(leftOut());
            classProgress = newProgress();
        }
    }

    private Trial search(TestExecutor own, TestSelection tests, int number, LoopThrottle.Mode mode) {
        return options.plan().executions() == 1
                ? own.runDefault(fixed(tests), mode)
                : own.search(fixed(tests), focus, new NumberedExecution(options.plan().seed(), number), survey, mode);
    }

    /** Repeats a trial if Heddle's own work may have made it fail. Returns the trial that counts. */
    private Trial confirm(Trial trial, int number) {
        if (trial.throttled()) {
            boolean isDoubtful = !trial.problems().stream().allMatch(name -> isKnown(name, trial));
            return isDoubtful
                    ? search(executor, trial.interleaving().selection(), number, LoopThrottle.Mode.OFF)
                    : trial;
        }
        if (trial.overLimit().isEmpty() || stopped.getAsBoolean()) {
            return trial;
        }
        // A replay neither surveys nor chooses, and finds the classes already rewritten.
        Trial replayed = executor.replay(trial.interleaving(), focus);
        if (!trial.overLimit().stream().allMatch(replayed::passed)) {
            return trial;
        }
        // Now that the JVM is warm, the search may succeed too. Later schedules depend on its survey.
        Trial repeated = search(executor, trial.interleaving().selection(), number, LoopThrottle.Mode.OFF);
        return repeated.overLimit().isEmpty() ? repeated : replayed;
    }

    /** Returns the tests that exceed a limit only because they keep busy on purpose, and were not throttled. */
    private List<String> tooBusyToConfirm(Trial throttled, Trial full) {
        if (!throttled.throttled()) {
            return List.of();
        }
        List<String> tests = new ArrayList<>();
        for (String test : full.overLimit()) {
            if (test.equals(TestProgress.FIXTURE) || throttled.overLimit().contains(test)) {
                continue;
            }
            if (throttled.passed(test) || replayOfPassExceedsLimit(test)) {
                tests.add(test);
            }
        }
        return tests;
    }

    /** Replays a throttled pass of a test at full speed, if it has one. Returns true if that exceeds a limit. */
    private boolean replayOfPassExceedsLimit(String test) {
        Trial passing = tally(test).passing;
        if (passing == null || !passing.throttled()) {
            return false;
        }
        return executor.replay(passing.interleaving(), test).overLimit().contains(test);
    }

    private void retireBusyTests(List<String> tests, Trial throttled) {
        learnTestsOf(throttled);
        busy.addAll(tests);
        first = Objects.requireNonNullElse(first, throttled);
        retire(tests, throttled, "it keeps too busy to be replayed");
    }

    /** Counts the tests of a throttled trial that will not run again, although its confirmation has ended early. */
    private void countUnconfirmed(Trial throttled, Trial full, int number, Set<String> counted) {
        List<String> remaining = without(leftOut());
        for (String test : throttled.tests()) {
            if (counted.contains(test) || remaining.stream().anyMatch(method -> TestSelection.isOf(test, method))) {
                continue;
            }
            counted.add(test);
            if (!throttled.failed(test)) {
                tally(test).add(test, throttled, number);
            } else if (full.tests().contains(test) && full.uncontrolled(test) == null) {
                tally(test).add(test, full, number);
            } else {
                // Nothing can tell whether the throttle has caused this failure.
                tally(test).rejection = full.excess(full.overLimit().get(0));
            }
        }
    }

    private void learnTestsOf(Trial trial) {
        List<String> planned = trial.progress().planned();
        known.addAll(planned.isEmpty() ? trial.tests() : planned);
        known.remove(TestProgress.FIXTURE);
    }

    private boolean isKnown(String name, Trial trial) {
        TestCheck check = TestCheck.named(name);
        return check.isWarning() ? warnings.isConfirmed(check)
                : trial.uncontrolled(name) == null && tallies.containsKey(name) && tally(name).hasFailedAs(trial);
    }

    private void begin() {
        remarks.addAll(new RegressionReplays(options, executor, this::tally, warnings).run(selection));
        first = options.plan().executions() == 0 ? null : execute(0, null);
        survey = first == null ? survey : first.survey();
        if (first != null && hungAfterTests(first)) {
            // It would take seconds to notice the hang again in each schedule.
            focus = TESTS_ONLY;
        }
        if (first != null && first.progress().isComplete() && options.plan().executions() > 1) {
            finish(known.stream().filter(test -> !needsSearch(test)).toList());
        }
    }

    /** Returns true if a trial was abandoned after its tests, before their threads could be checked. */
    private boolean hungAfterTests(Trial trial) {
        return trial.progress().isComplete() && trial.progress().threads().isEmpty() && !stopped.getAsBoolean()
                && trial.tests().stream().allMatch(test -> trial.uncontrolled(test) == null);
    }

    /** Returns true if a test needs more than the default schedule. */
    private boolean needsSearch(String test) {
        if (!covers(Set.copyOf(first.tests()), test)) {
            return true;
        }
        boolean hasFailed = talliesOf(test).anyMatch(tally -> tally.failing != null);
        if (options.changes().isPresent() && !hasFailed && !covers(first.progress().changedTests(), test)) {
            return false;
        }
        return !options.plan().isTimed() || isConcurrent(test) || covers(first.progress().varyingTests(), test);
    }

    /** Returns true for a concurrent test, and for any test if only the fixture is concurrent. */
    private boolean isConcurrent(String test) {
        Set<String> concurrent = first.progress().concurrentTests();
        return concurrent.isEmpty() ? first.progress().isConcurrent() : covers(concurrent, test);
    }

    /** Returns the tallies of a test's invocations. */
    private Stream<TestTally> talliesOf(String test) {
        return tallies.keySet().stream().filter(name -> TestSelection.isOf(name, test)).map(tallies::get);
    }

    private void finishFailedTests() {
        if (options.plan().isTimed() && tallies.values().stream().anyMatch(TestTally::isSettledFailure)) {
            finish(known.stream().filter(test -> !finished.contains(test) && !retired.containsKey(test))
                    .filter(test -> talliesOf(test).anyMatch(TestTally::isSettledFailure))
                    .filter(test -> talliesOf(test).noneMatch(TestTally::isOpen)).toList());
        }
    }

    /** Stops running some tests, unless the other tests or a fixture need them in order to pass. */
    private void finish(List<String> tests) {
        finished.addAll(tests);
        omitted.addAll(tests);
        if (!tests.isEmpty() && !dependents().isEmpty()) {
            tests.forEach(omitted::remove);
        }
    }

    /** Returns the number of tests that have run a changed line in the default schedule. */
    synchronized int changedTests() {
        return first == null ? 0 : first.progress().changedTests().size();
    }

    /** Returns the remaining tests, and the fixture, if they pass by default only with the excluded tests. */
    private List<String> dependents() {
        if (isOver()) {
            return List.of();
        }
        TestSelection remaining = selected(leftOut());
        Trial rest = executor.runDefault(fixed(remaining));
        return Stream.concat(first.tests().stream().filter(remaining::includes), Stream.of(TestProgress.FIXTURE))
                .filter(test -> first.passed(test) && !rest.passed(test) && !retired.containsKey(test)).toList();
    }

    /** Ends the search for some tests after an inconclusive trial, and for all tests that would fail without them. */
    private void retire(List<String> tests, Trial trial, String reason) {
        for (String test : tests) {
            retired.put(test, trial);
            remarks.add(new Remark(Remark.Topic.SOUGHT, "further schedules of " + selection.className()
                    + (test.equals(TestProgress.FIXTURE) ? "" : "#" + test) + " (" + reason + ")"));
        }
        if (!tests.isEmpty()) {
            retire(dependents(), trial, "it depends on a test whose search ended early");
        }
    }

    private ClassProgress newProgress() {
        long failing = tallies.values().stream().filter(tally -> tally.failing != null).count();
        long settled = tallies.values().stream().filter(TestTally::isSettledFailure).count() + warnings.settled();
        long open = openTests().size();
        boolean matchesNothing = known.isEmpty() && tallies.values().stream().allMatch(tally -> tally.failing == null);
        boolean onlyRepeats = repetitions >= options.plan().budget().maxRepetitions();
        boolean exhausted = matchesNothing || options.plan().isTimed() && (open == 0 || onlyRepeats);
        int tests = tallies.size() - (tallies.containsKey(TestProgress.FIXTURE) ? 1 : 0);
        return new ClassProgress(interleavings, fingerprints.size(), tests, open, failing, settled,
                isOver() || exhausted);
    }

    private Set<String> openTests() {
        TestSelection running = selected(leftOut());
        return tallies.keySet().stream().filter(test -> !test.equals(TestProgress.FIXTURE))
                .filter(test -> running.includes(test) && tallies.get(test).isOpen())
                .filter(test -> !finished.contains(test) && !finished.contains(TestSelection.method(test)))
                .collect(Collectors.toSet());
    }

    /** Returns the results so far, keyed by test name. A test that never ran has an empty tally. */
    synchronized Map<String, TestTally> tallies(TestExecutor own) {
        executor = own;
        // A framework reports nothing for a parameterized test with no data rows. Any other test without a result was
        // lost.
        known.stream().filter(test -> !covers(tallies.keySet(), test))
                .forEach(test -> tally(test).skipped = offered.contains(test));
        retired.forEach(this::rejectOtherInvocations);
        retired.keySet().stream().filter(retried::add).forEach(this::lookForQuickPass);
        boolean outOfTime = options.plan().isTimed() && options.plan().executions() > 1 && interleavings == 1
                && !classProgress.over() && !stopped.getAsBoolean();
        Set<String> neglected = outOfTime ? openTests() : Set.of();
        tallies.values().forEach(tally -> tally.whyOneSchedule = Optional.empty());
        neglected.stream().filter(this::isConcurrent)
                .forEach(test -> tally(test).whyOneSchedule = Optional.of("the time ran out; increase the time limit"));
        tallies.keySet().stream().filter(this::wasCutShort).forEach(test -> tally(test).whyOneSchedule = Optional.of(
                "a thread blocked on a JDK lock that Heddle does not simulate; guard the shared object with a separate"
                        + " lock"));
        busy.stream().map(this::tally).filter(tally -> tally.executions == 1 && options.plan().executions() > 1)
                .forEach(tally -> tally.whyOneSchedule = Optional.of("it keeps too busy; run it on its own"));
        return new LinkedHashMap<>(tallies);
    }

    /** Returns true if the search for a concurrent test had to end before its second schedule. */
    private boolean wasCutShort(String test) {
        Trial last = retired.getOrDefault(test, retired.get(TestProgress.FIXTURE));
        return last != null && last.tests().stream().anyMatch(last::isInconclusive) && tally(test).executions == 1
                && !test.equals(TestProgress.FIXTURE) && first.progress().concurrentTests().contains(test);
    }

    /** Returns the real time that all workers have spent running schedules. */
    synchronized double seconds() {
        return spentNanos / 1e9;
    }

    private Set<String> leftOut() {
        Set<String> tests = new HashSet<>(retired.keySet());
        tests.addAll(omitted);
        return tests;
    }

    private TestSelection selected(Set<String> leftOut) {
        return leftOut.isEmpty() ? selection : selection.with(without(leftOut));
    }

    private Interleaving fixed(TestSelection tests) {
        return Interleaving.fixed(tests, options.plan().beginsAt());
    }

    private boolean isOver() {
        return retired.containsKey(TestProgress.FIXTURE) || !leftOut().isEmpty() && without(leftOut()).isEmpty();
    }

    /**
     * Counts the results of one schedule. If a test is unsupported or does not finish, reruns the schedule without the
     * test.
     *
     * @param early an earlier trial of this schedule, possibly with other tests; or null
     * @return the last trial, or null if the run was stopped
     */
    private Trial execute(int number, Trial early) {
        Set<String> counted = new HashSet<>();
        Set<String> leftOut = leftOut();
        Trial trial = null;
        boolean again = true;
        while (again && !stopped.getAsBoolean()) {
            TestSelection next = selected(leftOut);
            trial = trial == null && early != null && early.interleaving().selection().equals(next)
                    ? early
                    : search(executor, next, number, survey.throttle());
            Trial confirmed = confirm(trial, number);
            List<String> tooBusy = tooBusyToConfirm(trial, confirmed);
            if (!tooBusy.isEmpty()) {
                retireBusyTests(tooBusy, trial);
                countUnconfirmed(trial, confirmed, number, counted);
                boolean isSmaller = leftOut.addAll(leftOut());
                again = isSmaller && !without(leftOut).isEmpty();
                continue;
            }
            trial = confirmed;
            TestProgress progress = trial.progress();
            remarks.addAll(progress.remarks());
            if (!progress.isComplete() && progress.planned().isEmpty() && !stopped.getAsBoolean() && learnNames()) {
                continue;
            }
            learnTestsOf(trial);
            offered.addAll(trial.passed(TestProgress.FIXTURE) ? progress.planned() : List.of());
            count(trial, number, counted);
            warnings.add(trial, number, executor);
            if (hungAfterTests(trial)) {
                remarks.add(new Remark(Remark.Topic.SOUGHT, "threads that die or stay blocked in "
                        + selection.className() + " (a thread kept computing after the tests)"));
            }
            retire(trial.tests().stream().filter(trial::isInconclusive).toList(), trial,
                    "a thread blocked on a JDK lock that Heddle does not simulate");
            List<String> obstacles = obstacles(trial);
            again = leftOut.addAll(obstacles) && !obstacles.contains(TestProgress.FIXTURE)
                    && without(leftOut).stream().anyMatch(test -> !covers(counted, test));
            if (trial.passed(TestProgress.FIXTURE) && !again && !counted.contains(TestProgress.FIXTURE)) {
                tally(TestProgress.FIXTURE).add(TestProgress.FIXTURE, trial, number);
            }
        }
        repetitions = trial == null || fingerprints.add(trial.fingerprint()) ? 0 : repetitions + 1;
        return trial;
    }

    /** Returns the tests to exclude after a trial or, if there are none, the test that ended the trial early. */
    private List<String> obstacles(Trial trial) {
        List<String> tests = trial.tests();
        if (tests.stream().anyMatch(test -> trial.uncontrolled(test) != null)) {
            return List.copyOf(retired.keySet());
        }
        return trial.progress().isComplete() || tests.isEmpty() ? List.of() : List.of(tests.get(tests.size() - 1));
    }

    /** Selects all tests by name, so that a framework can report which test hangs. Returns false if that fails. */
    private boolean learnNames() {
        if (!selection.tests().isEmpty()) {
            return false;
        }
        Interleaving listing = fixed(selection.with(List.of(TestSelection.LIST)));
        selection = selection.with(executor.replay(listing, "").progress().planned());
        return !selection.tests().isEmpty();
    }

    /**
     * Looks for a schedule in which a test that exceeded a limit passes quickly. Such a test is flaky because of a
     * livelock, and is not just slow.
     */
    private void lookForQuickPass(String test) {
        TestTally tally = tally(test);
        int interleavings = tally.rejection != null || test.equals(TestProgress.FIXTURE)
                ? 0
                : Math.min(SCHEDULES_AFTER_EXCESS, options.plan().executions() - 1);
        // A busy test can still run on its own.
        BooleanSupplier needsMore = () -> tally.passing == null || busy.contains(test);
        for (int i = 1; i <= interleavings && needsMore.getAsBoolean() && !stopped.getAsBoolean(); i++) {
            NumberedExecution execution = new NumberedExecution(options.plan().seed(), i);
            executor.passesQuickly(fixed(selection.with(List.of(test))), test, execution)
                    .ifPresent(trial -> tally.add(test, trial, (int) execution.number()));
        }
    }

    /**
     * Counts new results. Once a test is excluded, later results count only if they are unsupported, because the
     * excluded test may have affected them.
     */
    private void count(Trial trial, int number, Set<String> counted) {
        boolean trusted = true;
        for (String test : trial.tests()) {
            if (trial.uncontrolled(test) != null && (trusted || !trial.failed(test))) {
                retired.put(test, trial);
                trusted = false;
            } else if (!trusted) {
                tally(test);
                continue;
            }
            if (counted.add(test) || retired.get(test) == trial) {
                tally(test).add(test, trial, number);
            }
        }
    }

    /** Marks all invocations of an unsupported method as unsupported, because a framework cannot skip just one. */
    private void rejectOtherInvocations(String invocation, Trial trial) {
        for (String method : trial.rejection(invocation) == null ? Set.<String>of() : known) {
            tallies.keySet().stream()
                    .filter(test -> TestSelection.isOf(invocation, method) && TestSelection.isOf(test, method))
                    .forEach(test -> tally(test).rejection = trial.rejection(invocation));
        }
    }

    private List<String> without(Set<String> tests) {
        return known.stream().filter(test -> !covers(tests, test)).toList();
    }

    /** Returns true if a set contains a test or one of its invocations. */
    private static boolean covers(Set<String> tests, String test) {
        return tests.stream().anyMatch(one -> TestSelection.isOf(one, test));
    }

    private TestTally tally(String test) {
        return tallies.computeIfAbsent(test, any -> new TestTally(trial -> signatures.of(trial, test).toString(),
                options.known().signatures(selection.className() + "#" + test)::contains));
    }
}
