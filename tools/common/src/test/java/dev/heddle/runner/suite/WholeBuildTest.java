package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.coverage.ChangedLines;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.event.Preempt;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.world.thread.TestNode;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.RunListener;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.result.MergedTests;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.SuiteSummary;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.save.RunSummary;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.runner.settings.SuiteBudget;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import dev.heddle.runner.verdict.Verdict;
import dev.heddle.runner.verdict.Verdicts;
import dev.heddle.system.suite.TestProgress;
import dev.heddle.system.suite.TestSelection;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junitpioneer.jupiter.SetSystemProperty;

/** A suite as a team runs it: with a time budget, known flaky tests, several workers, and in parts. */
@Tag("long")
class WholeBuildTest {
    private static final String PACKAGE = "dev.heddle.awkward.";
    private static final String FLAKY = "waitsTooBriefly";
    /** The number of orders ends these runs, and not the time. */
    private static final InterleavingPlan TIMED = new InterleavingPlan(1, null, 30, TimeUnit.HOURS.toNanos(1));
    private static final InterleavingPlan UNTIMED = new InterleavingPlan(1, null, 30, InterleavingPlan.UNTIMED);
    private static final IdleExecutors EXECUTORS = new IdleExecutors();

    private final List<TestVerdict> told = new ArrayList<>();
    private final List<String> notes = new CopyOnWriteArrayList<>();

    private final RunListener listener = new RunListener() {
        @Override
        public void note(String message) {
            notes.add(message);
        }
    };

    @TempDir
    private Path directory;

    @AfterAll
    static void closeExecutors() {
        EXECUTORS.close();
    }

    /** Returns one of the executors that all tests share, because loading classes takes long. */
    private static TestExecutor executor() {
        if (EXECUTORS.queue.isEmpty()) {
            EXECUTORS.queue.add(new TestExecutor(TestClasses.of(WholeBuildTest.class), RunControl.NONE));
        }
        return EXECUTORS.queue.element();
    }

    private SuiteOptions options(InterleavingPlan plan, AcceptedFailures known, Schedule... kept) {
        return new SuiteOptions(new TestClasses(TestClassPath.of(getClass()), true), plan,
                Stream.of(kept).map(one -> ScheduleFile.of(directory.resolve("kept.schedule"), one)).toList(), known,
                directory.resolve("out"), Path::toString);
    }

    private Map<String, TestVerdict> run(String name, InterleavingPlan plan, AcceptedFailures known, int jobs) {
        return run(name, options(plan, known), jobs);
    }

    private Map<String, TestVerdict> run(String name, SuiteOptions options, int jobs) {
        return new SuiteRun(options, listener, RunControl.NONE).reusing(EXECUTORS)
                .run(List.of(TestSelection.parse(PACKAGE + name)), jobs, new Verdicts() {
                    @Override
                    public void known(TestVerdict verdict) {
                        told.add(verdict);
                    }
                }).stream().collect(Collectors.toMap(TestVerdict::test, verdict -> verdict));
    }

    private Map<String, TestVerdict> run(String name, InterleavingPlan plan) {
        return run(name, plan, AcceptedFailures.NONE, 1);
    }

    @Test
    void theTimeGoesToConcurrentTests() {
        Map<String, TestVerdict> verdicts = run("Mixed", TIMED);

        assertEquals(1, verdicts.get("adds").executions().count());
        assertEquals(1, verdicts.get("sleeps").executions().count());
        assertEquals(30, verdicts.get("joins").executions().count());
        assertEquals(Status.FLAKY, verdicts.get(FLAKY).status());
    }

    @Test
    void theTimeAlsoGoesToTestsWithAClockOrChance() {
        Map<String, TestVerdict> verdicts = run("Varying", TIMED);

        assertEquals(1, verdicts.remove("formats").executions().count());
        assertEquals(30, verdicts.remove("readsTheClock").executions().count());
        verdicts.values().forEach(verdict -> assertEquals(Status.FLAKY, verdict.status(), verdict.test()));
    }

    @Test
    void theJvmsOfASpecGiveEachTestOneVerdict() {
        Map<String, TestVerdict> verdicts = run("Handover", UNTIMED);

        TestVerdict flaky = verdicts.remove(FLAKY);
        assertEquals(Status.FLAKY, flaky.status());
        assertEquals(List.of("AssertionFailedError: expected: <true> but was: <false>", "in jvm2"),
                flaky.details().subList(0, 2));
        assertEquals(Set.of("hasItsOwnProperties", "goesOnAfterTheFirstJvmHasExited"), verdicts.keySet());
        verdicts.values().forEach(verdict -> assertEquals(Status.PASSED, verdict.status(), verdict::toString));
    }

    @Test
    void aFailureThatNeedsALongDelayIsAQuestion() throws IOException {
        String test = "afterALongLoop";
        InterleavingPlan plan = new InterleavingPlan(1, null, 3, InterleavingPlan.UNTIMED);
        TestVerdict verdict = run("Computing#" + test, plan).get(test);

        assertEquals(Status.INCONCLUSIVE, verdict.status(), verdict::toString);
        TestVerdict.Warning warning = verdict.warnings().get(0);
        assertEquals("long-delay", warning.type());
        assertTrue(warning.reason().details()
                .contains("It needs a delay of 100 to 200 ms; delays on a busy machine are at most 100 ms."),
                warning::toString);

        Path list = Files.writeString(directory.resolve("list.txt"), warning.accept().orElseThrow());
        assertEquals(Status.PASSED,
                run("Computing#" + test, plan, AcceptedFailures.read(list, false), 1).get(test).status());
    }

    @Test
    void theReplayForOneTestOnlyAsksAboutTheLongDelayOfAnother() {
        TestSelection both = TestSelection.parse(PACKAGE + "Computing").with(List.of("afterALongLoop", "afterASleep"));
        Schedule kept = Interleaving.fixed(both).schedule("afterASleep");
        InterleavingPlan onlyReplays = new InterleavingPlan(1, null, 0, InterleavingPlan.UNTIMED);

        Map<String, TestVerdict> verdicts = run("Computing", options(onlyReplays, AcceptedFailures.NONE, kept), 1);

        TestVerdict other = verdicts.get("afterALongLoop");
        assertEquals(Status.PASSED, verdicts.get("afterASleep").status());
        assertEquals(Status.INCONCLUSIVE, other.status(), other::toString);
        assertEquals("long-delay", other.warnings().get(0).type());
    }

    @Test
    void anAssertionOnAnotherThreadFailsASpec() {
        TestVerdict verdict = run("threads.Pair", UNTIMED).get("isAlwaysTheFirst");

        assertEquals(Status.FAILED, verdict.status(), verdict::toString);
        assertTrue(verdict.message().startsWith("has an assertion that fails on another thread"), verdict::toString);
    }

    @Test
    void aPassStatesItsLongestStall() {
        assertEquals(Status.PASSED, run("Mixed#joins", UNTIMED).get("joins").status());
        assertTrue(notes.toString().contains("bounds: the longest stall is 10 ms, or 60 ms for"), notes::toString);
    }

    @ParameterizedTest
    @CsvSource({"afterAShortLoop", "afterAShortStream", "afterASleep"})
    void aFlakyTestSaysHowLongADelayItNeeds(String test) {
        TestVerdict verdict = run("Computing#" + test, UNTIMED).get(test);

        assertEquals(Status.FLAKY, verdict.status());
        assertTrue(verdict.details().contains("It needs a delay of 2 to 5 ms."), verdict.details()::toString);
    }

    @Test
    void theModulesOfABuildShareTheTimeThatTheUserHasSet() {
        assertEquals(TIMED.budget().nanos() / 4, TIMED.budget().forModule(0.25).nanos());
        assertEquals(2, TIMED.budget().forModule(0.25).guaranteedSchedules());
        assertEquals(TIMED.budget(), TIMED.budget().forModule(1));
        assertEquals(UNTIMED.budget(), UNTIMED.budget().forModule(0.25));
    }

    @Test
    void aFlakyTestStopsAtItsFirstFailure() {
        TestVerdict.Executions executions = run("Mixed", TIMED).get(FLAKY).executions();

        assertEquals(executions.firstFailed() + 1, executions.count());
    }

    @Test
    void theDefaultBudgetGivesASecondScheduleEvenIfItsTimeIsOver() {
        TestVerdict verdict = run("Mixed", TIMED.with(SuiteBudget.DEFAULT.forModule(0))).get("joins");

        assertEquals(Status.PASSED, verdict.status());
        assertEquals(2, verdict.executions().count());
    }

    @Test
    void eachClassGetsASecondScheduleBeforeAnyGetsAThird() throws InterruptedException {
        FailureFiles files = new FailureFiles(options(TIMED, AcceptedFailures.NONE), listener);
        List<ClassRun> runs = Stream.of("A", "B").map(TestSelection::parse)
                .map(tests -> new ClassRun(tests, files, (any, reason, limit) -> Map.of(), () -> false)).toList();
        ClassScheduler scheduler = new ClassScheduler(runs, TIMED, () -> false, () -> 0);

        ClassScheduler.Work work = scheduler.next().orElseThrow();
        for (int expected : List.of(0, 0, 1, 1, 2)) {
            assertEquals(expected, ((ClassScheduler.RunSchedule) work).number());
            work = scheduler.nextAfter(work).orElseThrow();
        }
    }

    @Test
    void onlyTheTestsThatRunAChangedLineAreSearched() throws IOException {
        int line = Files.readAllLines(Path.of("src/test/java/dev/heddle/awkward/Mixed.java"))
                .indexOf("        other.join();") + 1;
        ChangedLines changes = new ChangedLines("main", Map.of("Mixed.java", List.of(new ChangedLines.Hunk(line, 1))));

        Map<String, TestVerdict> verdicts = run("Mixed", options(TIMED, AcceptedFailures.NONE).with(changes), 1);

        assertEquals(30, verdicts.get("joins").executions().count());
        assertEquals(1, verdicts.get(FLAKY).executions().count());
        assertEquals(Status.PASSED, verdicts.get(FLAKY).status());
        assertTrue(notes.toString().contains("are run by 1 of 4 tests"), notes::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PAGES = new     | callsAMethod callsAMethodAgain readsACopy readsAField
            visits = new    | usesASingleton usesASingletonAgain
            """)
    void aChangedInitializerSelectsTheTestsThatUseItsClass(String code, String tests) throws IOException {
        List<String> source = Files.readAllLines(Path.of("src/test/java/dev/heddle/awkward/Initialized.java"));
        int line = source.indexOf(source.stream().filter(one -> one.contains(code)).findFirst().orElseThrow()) + 1;
        ChangedLines changes =
                new ChangedLines("main", Map.of("Initialized.java", List.of(new ChangedLines.Hunk(line, 1))));

        Map<String, TestVerdict> verdicts = run("Initialized", options(TIMED, AcceptedFailures.NONE).with(changes), 1);

        assertEquals(List.of(tests.split(" ")),
                verdicts.keySet().stream().filter(test -> verdicts.get(test).executions().count() > 1).sorted()
                        .toList());
    }

    private List<TestSelection> expand(String name) {
        return TestListing.expandWildcards(TestClasses.of(getClass()), List.of(TestSelection.parse(PACKAGE + name)));
    }

    @Test
    void aWildcardSelectsTestNames() {
        assertEquals(Set.of("adds", "sleeps", "joins"), Set.copyOf(expand("Mixed#*s").get(0).tests()));
        assertTrue(assertThrows(UsageException.class, () -> expand("Mixed#x*")).getMessage()
                .startsWith("no test matches 'x*' (known tests: adds, joins"));
    }

    @Test
    void aFlakyTestIsToldOnceAndBeforeItsClassHasEnded() {
        run("Mixed", TIMED);

        assertEquals(FLAKY, told.get(0).test());
        assertTrue(told.get(0).executions().count() < 30);
        assertEquals(4, told.size());
    }

    @Test
    void eachTestRunsInTheFixedOrderEvenIfTheTimeIsOver() {
        assertEquals(List.of(1, 1, 1, 1), run("Mixed", new InterleavingPlan(1, null, 30, 1)).values().stream()
                .map(verdict -> verdict.executions().count()).toList());
    }

    @Test
    void concurrentTestsThatGotNoTimeAreInconclusive() throws IOException {
        List<TestVerdict> verdicts = List.copyOf(run("Mixed", new InterleavingPlan(1, null, 30, 1)).values());
        String markdown = Files.readString(new RunSummary(verdicts, directory).writeMarkdown(Verdict.PASS, List.of()));

        assertEquals(2, verdicts.stream().filter(test -> test.status() == Status.INCONCLUSIVE).count());
        assertTrue(markdown.contains("2 inconclusive") && markdown.contains("the time ran out"), markdown);
    }

    @Test
    void aTestThatAnotherNeedsIsNotLeftOut() {
        Map<String, TestVerdict> verdicts = run("InSequence", TIMED);

        assertEquals(Status.PASSED, verdicts.get("second").status());
        assertEquals(30, verdicts.get("first").executions().count());
    }

    @Test
    void aTestThatAFixtureNeedsIsNotLeftOut() {
        assertEquals(List.of(Status.PASSED, Status.PASSED),
                run("CountsItsTests", TIMED).values().stream().map(TestVerdict::status).toList());
    }

    @Test
    void workersThatShareAClassCountTheSameOrders() {
        TestVerdict alone = run("Mixed", TIMED).get(FLAKY);
        TestVerdict shared = run("Mixed", TIMED, AcceptedFailures.NONE, 3).get(FLAKY);

        assertEquals(alone.message(), shared.message());
        assertEquals(alone.executions().firstFailed(), shared.executions().firstFailed());
    }

    @Test
    void anOrderDoesNotDependOnTheEarlierOrdersOfItsWorker() {
        Interleaving fixed = Interleaving.fixed(TestSelection.parse(PACKAGE + "SharedFields"));
        try (TestExecutor worker = new TestExecutor(TestClasses.of(getClass()), RunControl.NONE)) {
            assertTrue(worker.search(fixed, "", new NumberedExecution(1, 0), ClassChoicePoints.NONE).points().shared()
                    .contains("dev/heddle/awkward/SharedFields.left"));
            for (int number = 1; number <= 10; number++) {
                NumberedExecution execution = new NumberedExecution(1, number);
                Interleaving afterSameClass =
                        worker.search(fixed, "", execution, ClassChoicePoints.NONE).interleaving();
                worker.replay(Interleaving.fixed(TestSelection.parse(PACKAGE + "Mixed")), "");
                assertEquals(afterSameClass,
                        worker.search(fixed, "", execution, ClassChoicePoints.NONE).interleaving());
            }
        }
    }

    @Test
    @SetSystemProperty(key = "disturbed", value = "true")
    void anOrderIsRepeatedOnlyOnceAfterAFailureThatDoesNotRepeat() {
        ClassRun run = new ClassRun(TestSelection.parse(PACKAGE + "ReadsProperties#isUndisturbed"),
                new FailureFiles(options(UNTIMED, AcceptedFailures.NONE), listener),
                (tests, reason, limit) -> Map.of(), () -> false);
        run.runSchedule(executor(), 0);
        assertEquals(1, run.classProgress().failingTests());

        System.setProperty("disturbed", "false");
        assertEquals(Status.PASSED, run.judge(executor()).get(0).status());

        // The order would fail if it ran once more.
        System.setProperty("disturbed", "true");
        assertEquals(Status.PASSED, run.judge(executor()).get(0).status());
    }

    private TestVerdict replay(Interleaving interleaving, String test) {
        InterleavingPlan onlyReplay = new InterleavingPlan(1, null, 0, InterleavingPlan.UNTIMED);
        return run("Mixed", options(onlyReplay, AcceptedFailures.NONE, interleaving.schedule(test)), 1).get(test);
    }

    @Test
    void aReplaySaysIfItsScheduleNeedsAnotherJdk() {
        Schedule inside = Interleaving.fixed(TestSelection.parse(PACKAGE + "Mixed#joins"))
                .with(List.of(new Preempt(TestNode.NAME, "jdk:ConcurrentHashMap.get", 1))).schedule("joins");
        SuiteOptions options = options(new InterleavingPlan(1, null, 0, InterleavingPlan.UNTIMED),
                AcceptedFailures.NONE, new Schedule(inside.header().withServers(List.of("jdk-11")), inside.events()));

        TestVerdict stale = run("Mixed", options, 1).get("joins");

        assertEquals(Status.INCONCLUSIVE, stale.status());
        assertEquals("note: the schedule was recorded with jdk-11, but this replay used jdk-"
                + Runtime.version().feature() + "; an exact replay requires the same major version",
                stale.details().getFirst());
    }

    @Test
    void aReplaySaysIfItsScheduleNoLongerFits() {
        Interleaving fixed = Interleaving.fixed(TestSelection.parse(PACKAGE + "Mixed#joins"));
        TestVerdict stale = replay(fixed.with(List.of(new Preempt(TestNode.NAME, "Mixed.java:999", 1))), "joins");

        assertEquals(Status.INCONCLUSIVE, stale.status());
        assertEquals(List.of("'at 0s preempt test at Mixed.java:999' can no longer happen ("
                + directory.resolve("kept.schedule") + ":8); correct that line, or save the failure again on code that"
                + " has the bug, or waive replayed:kept.schedule"), stale.details());
        assertEquals(List.of(), replay(fixed, "joins").details());
    }

    @Test
    void allFailuresOfAClassAreOnDiskBeforeTheFirstIsReported() {
        File saved = directory.resolve(PACKAGE + "Failures").toFile();
        List<Integer> counts = new ArrayList<>();
        SuiteOptions options = new SuiteOptions(TestClasses.of(getClass()), UNTIMED, List.of(), AcceptedFailures.NONE,
                directory, schedule -> {
                    counts.add(saved.list((directory, name) -> name.endsWith(".schedule")).length);
                    return "the replay command";
                });
        ClassRun run = new ClassRun(TestSelection.parse(PACKAGE + "Failures"), new FailureFiles(options, listener),
                (tests, reason, limit) -> Map.of(), () -> false);
        run.runSchedule(executor(), 0);
        run.judge(executor());

        assertEquals(Set.of(2), Set.copyOf(counts));
    }

    @Test
    void aTestWithoutRowsIsSkipped() {
        assertEquals(Status.SKIPPED, run("WithoutRows", UNTIMED).get("nothing").status());
    }

    @Test
    void aBrokenFixtureIsOneError() {
        Collection<TestVerdict> verdicts = run("BrokenFixture", UNTIMED).values();

        assertEquals(List.of(TestProgress.FIXTURE),
                verdicts.stream().filter(verdict -> !verdict.news().isEmpty()).map(TestVerdict::test).toList());
        assertEquals(1, verdicts.stream().filter(TestVerdict::isFailure).count());
    }

    @Test
    void aKnownFlakyTestIsListedAndDoesNotFail() {
        AcceptedFailures growing = accepted(true);
        growing.update(List.copyOf(run("Mixed", UNTIMED, growing, 1).values()), directory);

        Map<String, TestVerdict> verdicts =
                run("Mixed", new InterleavingPlan(2, null, 1, InterleavingPlan.UNTIMED), accepted(false), 1);
        assertEquals(Status.KNOWN, verdicts.get(FLAKY).status());
        assertEquals(Verdict.PASS, Verdict.ofTests(List.copyOf(verdicts.values()), false, ""));
    }

    @Test
    @SetSystemProperty(key = "regression", value = "false")
    void aKnownFlakyTestHidesNoOtherFailure() {
        AcceptedFailures growing = accepted(true);
        growing.update(List.copyOf(run("Regressing", UNTIMED, growing, 1).values()), directory);
        AcceptedFailures known = accepted(false);
        assertEquals(List.of(Set.of("AssertionFailedError at Regressing.pays+4")),
                known.entries().values().stream().map(AcceptedFailures.Entry::failures).toList());
        assertEquals(Status.KNOWN, run("Regressing", TIMED, known, 1).get("pays").status());

        System.setProperty("regression", "true");
        for (InterleavingPlan plan : List.of(UNTIMED, TIMED)) {
            TestVerdict verdict = run("Regressing", plan, known, 1).get("pays");
            assertEquals(Status.FLAKY, verdict.status());
            assertTrue(verdict.lines().toString().contains("charged twice"), verdict.lines()::toString);
        }
    }

    @Test
    void theAcceptedFailureOfATestThatDoesNotExistIsOnlyReported() throws IOException {
        TestSelection gone = TestSelection.parse(PACKAGE + "Mixed#renamed");
        Files.writeString(directory.resolve("accepted-failures.txt"), PACKAGE + "Mixed#renamed\n"
                + ScheduleFormat.write(Interleaving.fixed(gone).schedule("renamed")).indent(4));

        assertFalse(run("Mixed", new InterleavingPlan(1, null, 1, InterleavingPlan.UNTIMED), accepted(false), 1)
                .containsKey("renamed"));
        assertEquals(1, notes.stream().filter(note -> note.contains("lists the missing test")).count(),
                notes::toString);
    }

    @Test
    void aKnownTestThatFailsInTheFixedOrderStaysKnown() {
        InterleavingPlan fixed = new InterleavingPlan(1, null, 1, InterleavingPlan.UNTIMED);
        AcceptedFailures growing = accepted(true);
        growing.update(List.copyOf(run("RarelyPasses", fixed, growing, 1).values()), directory);

        assertEquals(List.of(Status.KNOWN), run("RarelyPasses", fixed, accepted(false), 1).values()
                .stream().map(TestVerdict::status).toList());
    }

    @Test
    void aKnownTestStaysKnownIfItsSearchHadNoPass() throws IOException {
        String name = PACKAGE + "RarelyPasses#expectsTheOtherThreadToBeSlow";
        Files.writeString(directory.resolve("accepted-failures.txt"),
                name + "\n  fails with AssertionFailedError at RarelyPasses.expectsTheOtherThreadToBeSlow+3");
        SuiteOptions options = options(new InterleavingPlan(1, null, 1, InterleavingPlan.UNTIMED), accepted(false));
        TestSelection test = TestSelection.parse(name);
        ClassSearch search = new ClassSearch(test, options, _ -> {}, () -> false);
        search.run(executor(), 0);

        TestVerdict verdict = new ClassVerdicts(test, new FailureFiles(options, listener), () -> false)
                .of(search, executor()).verdicts().get(0);
        assertEquals(Status.KNOWN, verdict.status());
        assertTrue(verdict.reason().cause().startsWith("It passes if "), verdict::toString);
    }

    @Test
    void aKnownTestWhoseOrderPassesIsFixedAndOthersStillFail() throws IOException {
        AcceptedFailures growing = accepted(true);
        growing.update(List.copyOf(run("Mixed", UNTIMED, growing, 1).values()), directory);
        Files.writeString(growing.file(), Files.readString(growing.file()).replace(FLAKY, "joins"));

        AcceptedFailures known = accepted(false);
        Map<String, TestVerdict> verdicts = run("Mixed", UNTIMED, known, 1);
        assertEquals(Status.FIXED, verdicts.get("joins").status());
        assertEquals(Status.FLAKY, verdicts.get(FLAKY).status());

        known.update(List.copyOf(verdicts.values()), directory);
        assertEquals(Map.of(), accepted(false).entries());
    }

    @Test
    void aKnownTestWhoseOrderNoLongerFitsIsNotFixed() throws IOException {
        AcceptedFailures growing = accepted(true);
        growing.update(List.copyOf(run("Mixed", UNTIMED, growing, 1).values()), directory);
        Files.writeString(growing.file(), Files.readString(growing.file()).replace("Thread-", "Renamed-"));

        assertEquals(Status.KNOWN, run("Mixed", new InterleavingPlan(1, null, 1, InterleavingPlan.UNTIMED),
                accepted(false), 1).get(FLAKY).status());
    }

    @Test
    void aKnownTestThatAlwaysFailsStillFails() throws IOException {
        Files.writeString(directory.resolve("accepted-failures.txt"),
                PACKAGE + "BrokenFixture#" + TestProgress.FIXTURE);

        assertEquals(Status.FAILED,
                run("BrokenFixture", UNTIMED, accepted(false), 1).get(TestProgress.FIXTURE).status());
    }

    @Test
    void eachClassIsInExactlyOnePart() {
        List<String> classes = List.of("E", "A", "D", "B", "C");

        assertEquals(List.of("A", "B", "C", "D", "E"), Stream.of(1, 2, 3)
                .flatMap(number -> new Shard(number, 3).select(classes).stream()).sorted().toList());
    }

    @Test
    void mergingKeepsTheVerdictsAndNeedsAllParts() throws IOException {
        TestVerdict flaky = new TestVerdict("A", "a\tb\\n", Status.FLAKY, new TestVerdict.Executions(9, 2, 4L, 0.5),
                "fails", List.of("one", "two"), new TestVerdict.Saved(directory.resolve("a.schedule"), null, "replay"));
        Path first = saved(0, new Shard(1, 2), List.of(flaky));
        Path second = saved(0, new Shard(2, 2), List.of());

        assertEquals(List.of(flaky), merged(List.of(first, first, second)));
        assertEquals(
                "the results of shard 2/2 are missing or incomplete; run those shards with the same tests, and pass"
                        + " their directories too",
                sumOf(List.of(first)).missingShards().orElseThrow());
    }

    @Test
    void aPartOfAnotherModuleDoesNotReplaceAMissingPart() throws IOException {
        Path first = saved(7, new Shard(1, 2), List.of());
        Path second = saved(8, new Shard(2, 2), List.of());

        assertTrue(sumOf(List.of(first, second)).missingShards().isPresent());
    }

    @Test
    void theProgressNamesAClassThatIsStuck() throws InterruptedException {
        AtomicLong nanos = new AtomicLong();
        ClassRun run = new ClassRun(TestSelection.parse(PACKAGE + "Mixed"),
                new FailureFiles(options(UNTIMED, AcceptedFailures.NONE), listener), null, () -> false);
        ClassScheduler queue = new ClassScheduler(List.of(run), UNTIMED, () -> false, nanos::get);

        ClassScheduler.Work first = queue.next().orElseThrow();
        assertEquals(List.of(), queue.slowWork());
        nanos.set(TimeUnit.SECONDS.toNanos(45));
        assertEquals(List.of("45 s in one schedule of " + PACKAGE + "Mixed"), queue.slowWork());
        queue.nextAfter(first);
        assertEquals(List.of(), queue.slowWork());
    }

    @Test
    void theProgressIsABarWithTheTimeLeft() {
        assertEquals("[#####---------------] 214 tests, 1,200 schedules, 1 failing, 7:05 left",
                new SuiteProgress(0.25, 214, 1_200, 1, TimeUnit.SECONDS.toNanos(425)).line());
    }

    private static MergedTests sumOf(List<Path> files) {
        return new MergedTests(files.stream().map(ResultFile::read).toList());
    }

    private static List<TestVerdict> merged(List<Path> files) {
        MergedTests sum = sumOf(files);
        assertEquals(Optional.empty(), sum.missingShards());
        return sum.verdicts();
    }

    private AcceptedFailures accepted(boolean growing) {
        return AcceptedFailures.read(directory.resolve(AcceptedFailures.FILE_NAME), growing);
    }

    private Path saved(int module, Shard shard, List<TestVerdict> verdicts) throws IOException {
        return ResultFile.write(RunResult.ofSuite(Verdict.PASS, shard, new SuiteSummary(module, verdicts)), directory);
    }
}
