package dev.heddle.runner.suite;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.support.Initializer;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.thread.TestNode;
import dev.heddle.report.explanation.ShortForms;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.pipeline.Pipeline;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.save.AcceptingLine;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.TestVerdict.Reason;
import dev.heddle.runner.verdict.TestVerdict.Warning;
import dev.heddle.system.suite.Symptom;
import dev.heddle.system.suite.TestCheck;
import dev.heddle.system.suite.TestFailure;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Turns the results of a class's schedules into verdicts. It explains each failure only once. */
final class ClassVerdicts {
    private final TestSelection selection;
    private final FailureFiles files;
    private final BooleanSupplier stopped;

    /**
     * The tests that failed under every schedule and can be rerun without Heddle, with no unsupported test involved.
     */
    private final Set<String> comparable = new LinkedHashSet<>();

    private final Map<String, String> overLimit = new HashMap<>();
    /** The explanations, keyed by test name and failure signature. */
    private final Map<List<String>, TestCounterexample> explained = new HashMap<>();
    /** For the signature of each race, the first test's problem, whose explanation serves all tests. */
    private final Map<String, Unseen> races = new HashMap<>();
    private TestExecutor executor;
    private boolean repeatable = true;
    private double secondsPerTest;

    /**
     * The verdicts of a class.
     *
     * @param comparable the tests that failed under every schedule and made no blocked calls
     * @param overLimit the tests that failed because they exceeded a limit, each with a line that names the limit
     * @param repeatable false if a failure did not reproduce under the same schedule
     */
    record Result(
            List<TestVerdict> verdicts, Set<String> comparable, Map<String, String> overLimit, boolean repeatable) {}

    /**
     * A problem that the test framework does not see: that of a thread, or an improbable failure.
     *
     * @param check the name under which it is replayed
     */
    private record Unseen(String check, TestTally tally) {
        boolean isFailure() {
            return tally.requireFailing().symptom(check).filter(Symptom::isFailure).isPresent();
        }

        String signature() {
            return Objects.requireNonNull(tally.signature);
        }
    }

    /** @param stopped returns true if the run has to end early */
    ClassVerdicts(TestSelection selection, FailureFiles files, BooleanSupplier stopped) {
        this.selection = selection;
        this.files = files;
        this.stopped = stopped;
    }

    @Initializer
    Result of(ClassSearch search, TestExecutor ofWorker) {
        executor = ofWorker;
        comparable.clear();
        Map<String, TestTally> tallies = search.tallies(executor);
        tallies.forEach((test, tally) -> search.improbable(test)
                .forEach(failures -> explainImprobable(test, failures, tally)));
        explainNewFailures(tallies);
        Interleaving byDefault = files.options().defaultSchedule(selection);
        DockerSkips skips = new DockerSkips(byDefault, tallies, search.remarks());
        TestTally ofFixture = Objects.requireNonNullElseGet(tallies.remove(TestProgress.FIXTURE), TestTally::new);
        if (stopped.getAsBoolean()) {
            tallies.values().removeIf(TestTally::isEmpty);
        }
        secondsPerTest = search.seconds() / Math.max(1, tallies.size());
        TestVerdict fixture = verdict(TestProgress.FIXTURE, ofFixture);
        boolean isFixtureSound = fixture.message().isEmpty();
        List<TestVerdict> verdicts = new ArrayList<>(isFixtureSound ? List.of() : List.of(fixture));
        tallies.forEach((test, tally) -> {
            TestVerdict own = verdict(test, tally);
            boolean hasOwnReason = tally.skipped || !own.message().isEmpty();
            if (isFixtureSound && !ofFixture.skipped && tally.isEmpty()) {
                verdicts.add(of(test, Status.FAILED, tally, "reported no result, although it was not skipped",
                        List.of("fix: look for an earlier test that aborts the run, or run this test on its own")));
            } else if (isFixtureSound || hasOwnReason) {
                verdicts.add(own);
            } else {
                verdicts.add(afterFixture(fixture, own));
            }
        });
        // Each test runs with the fixture, so rerunning any test without Heddle would also run the unsupported fixture.
        comparable.removeIf(test -> test.equals(TestProgress.FIXTURE) || ofFixture.rejection != null);
        verdicts.replaceAll(verdict -> withProblems(verdict, search));
        return new Result(skips.revise(verdicts, executor), comparable, overLimit, repeatable);
    }

    /** Saves and reports all new failures, and only then runs the pipeline for each, which may take minutes. */
    private void explainNewFailures(Map<String, TestTally> tallies) {
        List<TestCounterexample> saved = new ArrayList<>();
        tallies.forEach((test, tally) -> {
            if (tally.failing != null && needsExplanation(test, tally)) {
                TestCounterexample failure = new TestCounterexample(executor, test, tally, files);
                explained.put(List.of(test, tally.signature), failure);
                saved.add(failure);
                // A test that exceeds a limit may still turn out to be unsupported.
                if (!files.options().accepts(tally) && tally.failing.excess(test) == null) {
                    files.listener().failed(name(TestCheck.named(test).test()) + " " + finding(test, tally));
                }
            }
        });
        Pipeline pipeline = new Pipeline(stopped, files.listener()::note);
        saved.forEach(pipeline::run);
    }

    /** Explains an improbable failure unless its test has a new one. If it shrinks to a probable one, it counts. */
    private void explainImprobable(String test, TestTally failures, TestTally ofTest) {
        boolean failsAnyway = ofTest.hasFailed() && !files.options().accepts(ofTest);
        if (failsAnyway || failures.isListed() || explained.containsKey(List.of(test, failures.signature))) {
            return;
        }
        TestCounterexample example = new TestCounterexample(executor, test, failures, files);
        explained.put(List.of(test, failures.signature), example);
        new Pipeline(stopped, files.listener()::note).run(example);
        if (example.canHappenInPractice()) {
            ofTest.addMinimized(example.shortest().orElseThrow(), failures.firstFailed);
        }
    }

    /** Returns true if a failure is new, or if its test has passed for the first time since it was explained. */
    private boolean needsExplanation(String test, TestTally tally) {
        TestCounterexample earlier = explained.get(List.of(test, tally.signature));
        if (earlier == null) {
            return true;
        }
        return tally.passing != null && !earlier.passesSomehow() && !stopped.getAsBoolean();
    }

    /** Adds the {@link Unseen} problems to a test that has not failed. A failed assertion among them fails it. */
    private TestVerdict withProblems(TestVerdict verdict, ClassSearch search) {
        if (verdict.isFailure()) {
            return verdict;
        }
        List<Unseen> problems = new ArrayList<>();
        search.warnings().of(verdict.test()).forEach((check, tally) -> problems.add(new Unseen(check, tally)));
        search.improbable(verdict.test()).forEach(tally -> problems.add(new Unseen(verdict.test(), tally)));
        List<Unseen> open = problems.stream().filter(problem -> !isAccepted(problem)).toList();
        List<Unseen> assertions = open.stream().filter(Unseen::isFailure).toList();
        if (!assertions.isEmpty()) {
            TestVerdict failure = verdict.asFailure(warning(assertions.get(0)));
            List<String> others =
                    assertions.stream().skip(1).map(other -> "It also fails with " + other.signature() + ".").toList();
            return failure.with(failure.status(), failure.reason().adding(others));
        }
        TestVerdict counted = verdict;
        for (Unseen problem : problems) {
            if (!open.contains(problem)) {
                counted = withAccepted(counted, problem);
            }
        }
        return counted.withWarnings(open.stream().map(this::warning).toList());
    }

    private boolean isAccepted(Unseen problem) {
        return files.options().accepts(problem.tally) && canBeAccepted(problem);
    }

    /** Returns false for an assertion that fails in every schedule. Like a test's own failure, it must be flaky. */
    private boolean canBeAccepted(Unseen problem) {
        return !problem.isFailure() || passes(problem.tally, explain(problem));
    }

    /** Returns true if a check passes in some schedule, even one that was tried only to explain its failure. */
    private static boolean passes(TestTally tally, TestCounterexample example) {
        return tally.failures < tally.executions || example.passesSomehow();
    }

    /** Counts an accepted problem. Only a failed assertion makes its test a known failure. */
    private TestVerdict withAccepted(TestVerdict verdict, Unseen problem) {
        TestVerdict counted = verdict;
        if (problem.isFailure() && verdict.hasPassed()) {
            Warning failure = warning(problem);
            counted = verdict.asFailure(failure).with(Status.KNOWN, failure.reason());
        }
        String line = "accepted: " + problem.signature() + ", in " + schedules(problem.tally);
        return new TestVerdict(verdict.className(), verdict.test(), counted.status(),
                counted.executions().adding(verdict.executions().signatures()).adding(problem.tally.signatures),
                counted.reason().adding(List.of(line)), counted.files());
    }

    private TestCounterexample exampleOf(String test, TestTally tally) {
        return Objects.requireNonNull(explained.get(List.of(test, tally.signature)), "the failure is not explained");
    }

    /** Explains a problem, unless that has been done. */
    private TestCounterexample explain(Unseen problem) {
        explainNewFailures(Map.of(problem.check, problem.tally));
        return exampleOf(problem.check, problem.tally);
    }

    private Warning warning(Unseen problem) {
        TestTally tally = problem.tally;
        boolean isRace = Warning.isRace(problem.signature());
        Unseen shown = isRace ? races.computeIfAbsent(problem.signature(), any -> problem) : problem;
        TestCounterexample example = explain(shown);
        TestFailure failure = example.shortest().orElse(shown.tally.requireFailing()).failure(shown.check);
        List<String> details = new ArrayList<>(tally.isImprobable() ? failure.lines() : failure.linesWithStack());
        if (!tally.isImprobable()) {
            details.set(0, failure.message());
        }
        details.addAll(example.lines());
        if (!example.repeats()) {
            repeatable = false;
            details.add("This did not happen again when the same schedule was replayed.");
        }
        String subject = isRace ? AcceptedFailures.ALL_TESTS : name(TestCheck.named(problem.check).test());
        String accept = new AcceptingLine(subject, problem.signature()).toString();
        if (!files.options().accepts(tally) && canBeAccepted(problem)) {
            Path list = files.options().known().file();
            details.add("if this is intended, add this line to "
                    + (list == null ? AcceptedFailures.FILE_NAME : list) + ":");
            details.add("  " + accept);
        }
        return new Warning(tally.isImprobable() ? Warning.LONG_DELAY : failure.type(), executions(tally),
                new Reason(finding(problem.check, tally), details), example.saved(), Optional.of(accept));
    }

    private static String finding(String name, TestTally tally) {
        Optional<Symptom> symptom = tally.requireFailing().symptom(name);
        if (symptom.isPresent()) {
            return "has " + symptom.get().words() + " in " + schedules(tally);
        }
        return "fails in " + schedules(tally)
                + (tally.isImprobable() ? ", but only with a longer delay than is expected on a busy machine" : "");
    }

    private static TestVerdict afterFixture(TestVerdict fixture, TestVerdict own) {
        if (fixture.status() == Status.UNSUPPORTED) {
            return own.with(Status.UNSUPPORTED, Reason.FIXTURE_UNSUPPORTED);
        }
        return own.status() == Status.SKIPPED ? own.with(Status.SKIPPED, Reason.FIXTURE_FAILED) : own;
    }

    private TestVerdict verdict(String test, TestTally tally) {
        boolean isWaived = files.options().plan().waivers().cover(ObligationType.INTERLEAVED, name(test));
        Optional<TestTally.Gap> gap = tally.gap.filter(any -> !isWaived);
        if (tally.failing != null) {
            TestVerdict failure = failure(test, tally);
            // A known failure must not hide that the test's search has ended early, or that a schedule is stale.
            boolean isComplete = tally.rejection == null && gap.isEmpty() && tally.uncheckedSchedule.isEmpty();
            if (failure.isFailure() || !tally.isListed() || isComplete) {
                return failure;
            }
        }
        if (tally.rejection != null) {
            return of(test, Status.UNSUPPORTED, tally, "cannot be controlled: " + inWordsOfTest(tally.rejection),
                    List.of("fix: " + tally.rejection.remedy()));
        }
        if (gap.isPresent()) {
            return of(test, Status.INCONCLUSIVE, tally, gap.get().message(),
                    List.of(gap.get().advice() + ", or waive " + ObligationType.INTERLEAVED.nameFor(name(test))));
        }
        if (tally.uncheckedSchedule.isPresent()) {
            TestTally.Gap unchecked = tally.uncheckedSchedule.get();
            return of(test, Status.INCONCLUSIVE, tally, unchecked.message(),
                    Stream.concat(tally.otherVersions.stream(), Stream.of(unchecked.advice())).toList());
        }
        if (tally.passing != null && !tally.otherVersions.isEmpty()) {
            return of(test, Status.PASSED, tally, "", List.copyOf(tally.otherVersions));
        }
        AcceptedFailures known = files.options().known();
        if (tally.passing != null && known.hasSchedule(name(test)) && !stopped.getAsBoolean()) {
            return of(test, Status.FIXED, tally, "now passes in its saved schedule; remove it from " + known.file(),
                    List.of());
        }
        UncontrolledBehavior denial = tally.passing == null ? null : tally.passing.progress().denial(test);
        return of(test, tally.passing == null ? Status.SKIPPED : Status.PASSED, tally, "",
                denial == null ? List.of() : List.of("blocked: " + inWordsOfTest(denial)));
    }

    static String inWordsOfTest(UncontrolledBehavior behavior) {
        return behavior.action().words(actor -> actor.equals(TestNode.NAME) ? "the test" : actor);
    }

    private String name(String test) {
        return selection.className() + "#" + test;
    }

    private TestVerdict failure(String test, TestTally tally) {
        TestCounterexample example = exampleOf(test, tally);
        if (example.repeats()) {
            return failure(test, tally, example);
        }
        repeatable = false;
        List<String> details = new ArrayList<>(tally.requireFailing().failure(test).linesWithStack());
        details.add("fix: look for state that outlives an execution, such as a static field in Akka, Scala or Mockito");
        return of(test, files.options().accepts(tally) ? Status.KNOWN : Status.FLAKY, tally,
                "failed once, but not when the same schedule was replayed", details);
    }

    private TestVerdict failure(String test, TestTally tally, TestCounterexample example) {
        SuiteExecution failing = example.shortest().orElse(tally.requireFailing());
        TestFailure failure = failing.failure(test);
        if (tally.requireFailing().isOverLimit(test)) {
            overLimit.put(test, failure.neutralLine());
        }
        boolean passes = passes(tally, example);
        List<String> details = details(test, tally, example, passes);
        boolean alwaysFails = !passes && tally.executions > 0;
        if (alwaysFails && canRunWithoutHeddle(test, tally, failing)) {
            comparable.add(test);
        } else if (alwaysFails && overLimit.containsKey(test) && !test.equals(TestProgress.FIXTURE)) {
            // Only a run without Heddle could tell a livelock from a test that needs more time.
            details.set(0, failure.neutralLine());
            return of(test, Status.UNSUPPORTED, tally, "exceeds a Heddle limit, and cannot run without Heddle",
                    details);
        }
        String cause = passes ? example.explanation().passCondition().orElse(details.get(0)) : details.get(0);
        return new TestVerdict(selection.className(), test, statusOfFailure(tally, passes), executions(tally),
                new Reason(frequency(tally, passes), details, cause), example.saved());
    }

    /** Returns the lines that describe a failure, in a list that the caller may change. */
    private List<String> details(String test, TestTally tally, TestCounterexample example, boolean passes) {
        SuiteExecution failing = example.shortest().orElse(tally.requireFailing());
        TestFailure failure = failing.failure(test);
        boolean hasExplanation = passes && example.shortest().isPresent() && !example.lines().isEmpty();
        List<String> details = new ArrayList<>(hasExplanation ? failure.lines() : failure.linesWithStack());
        Clause deadlock = failing.progress().deadlock(test);
        if (deadlock != null) {
            details.add("deadlock: " + deadlock.words(ShortForms::name));
        }
        details.addAll(example.lines());
        otherFailures(tally).ifPresent(details::add);
        UncontrolledBehavior excess = failing.excess(test);
        if (excess != null) {
            details.add("fix: " + excess.remedy());
        }
        AcceptedFailures known = files.options().known();
        if (!known.growing() && known.lists(name(test)) && !known.signatures(name(test)).contains(tally.signature)) {
            details.add(known.file() + " lists this test, but not its failure with " + tally.signature
                    + "; fix that failure, or regenerate the list");
        }
        details.addAll(new Caveats(Set.copyOf(failing.progress().remarks())).ofFailure());
        return details;
    }

    /** Names the failures of a test that differ from the one that is explained. */
    private static Optional<String> otherFailures(TestTally tally) {
        return tally.signatures.stream().filter(other -> !other.equals(tally.signature))
                .reduce((first, second) -> first + "; " + second)
                .map(others -> "In other schedules, it fails with " + others + ".");
    }

    /**
     * A normal JVM does not detect races and lacks Heddle's servers, so its result would then be meaningless. A
     * multi-JVM spec would take minutes.
     */
    private static boolean canRunWithoutHeddle(String test, TestTally tally, SuiteExecution failing) {
        boolean isRace = failing.failure(test).isRace();
        boolean usesServers = !Remark.Topic.CONTAINER.textsIn(failing.progress().remarks()).isEmpty();
        return tally.rejection == null && !isRace && !usesServers && !failing.progress().isMultiJvm();
    }

    /** @param passes true if the test passes in some schedule, even one that was tried only to explain the failure */
    private Status statusOfFailure(TestTally tally, boolean passes) {
        if (passes && files.options().accepts(tally)) {
            return Status.KNOWN;
        }
        boolean wasSearched = tally.executions > 0;
        boolean failsByDefault = wasSearched && hasFailedByDefault(tally);
        boolean isFlaky = tally.failures < tally.executions || (passes && !failsByDefault);
        return isFlaky ? Status.FLAKY : Status.FAILED;
    }

    private static String frequency(TestTally tally, boolean passes) {
        boolean always = tally.failures > 0 && tally.failures == tally.executions;
        return "fails in " + schedules(tally) + (always && passes ? ", but passes in others" : "");
    }

    private static String schedules(TestTally tally) {
        if (tally.failures == 0) {
            return "its saved schedule";
        }
        if (tally.failures < tally.executions) {
            return Quantity.of(tally.failures) + " of " + Quantity.of(tally.executions, "schedule");
        }
        if (tally.executions > 1) {
            return "all " + Quantity.of(tally.executions, "schedule");
        }
        return hasFailedByDefault(tally) ? "the default schedule" : "the only schedule that reached it";
    }

    /** Returns false if a test has failed only in other schedules. The default schedule may have skipped it. */
    private static boolean hasFailedByDefault(TestTally tally) {
        return tally.firstFailed == null || tally.firstFailed == 0;
    }

    private TestVerdict of(String test, Status status, TestTally tally, String message, List<String> details) {
        return new TestVerdict(selection.className(), test, status, executions(tally), message, details, null);
    }

    private TestVerdict.Executions executions(TestTally tally) {
        return new TestVerdict.Executions(
                tally.executions, tally.failures, tally.firstFailed, secondsPerTest, tally.signatures);
    }
}
