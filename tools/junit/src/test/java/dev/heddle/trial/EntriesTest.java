package dev.heddle.trial;

import static dev.heddle.report.junit.TestReport.Status.FAILED;
import static dev.heddle.report.junit.TestReport.Status.PASSED;
import static dev.heddle.report.junit.TestReport.Status.SKIPPED;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.Scenario;
import dev.heddle.junit.HeddleTest;
import dev.heddle.junit.Simulated;
import dev.heddle.junit.SimulatedRunner;
import dev.heddle.report.junit.TestReport;
import dev.heddle.runner.Shard;
import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.result.MergedTests;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.verdict.TestVerdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Assume;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.runner.Description;
import org.junit.runner.JUnitCore;
import org.junit.runner.Result;
import org.junit.runner.RunWith;
import org.junit.runners.BlockJUnit4ClassRunner;
import org.junit.runners.Parameterized;
import org.junit.runners.model.FrameworkMethod;
import org.junit.runners.model.InitializationError;
import org.junitpioneer.jupiter.ClearSystemProperty;
import org.junitpioneer.jupiter.SetSystemProperty;
import org.junitpioneer.jupiter.StdErr;
import org.junitpioneer.jupiter.StdIo;

/** Runs ordinary tests through the entries for Gradle, JUnit 4 and {@code @Simulated}. */
@SetSystemProperty(key = "heddle.executions", value = "30")
@ClearSystemProperty(key = EntriesTest.TRACES)
class EntriesTest {
    /** The property with the directory in which a test leaves a file if it runs for real. */
    static final String TRACES = "traces";

    @TempDir
    private Path traces;

    @BeforeEach
    void publishDirectory() {
        System.setProperty(TRACES, traces.toString());
    }

    /** Fails in the orders in which the second thread runs first. */
    static void race() throws InterruptedException {
        Queue<String> order = new ConcurrentLinkedQueue<>();
        List<Thread> threads = Stream.of("a", "b").map(name -> new Thread(() -> order.add(name))).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        assertEquals(List.of("a", "b"), List.copyOf(order));
    }

    static void startProcess(String trace) throws IOException, InterruptedException {
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-version")
                .redirectError(Path.of(System.getProperty(TRACES), trace).toFile()).start().waitFor();
    }

    abstract static class Ordinary {
        @Test
        void passes() {
            assertEquals(LocalDate.of(2026, 1, 1), LocalDate.now());
        }

        @Test
        void races() throws InterruptedException {
            race();
        }

        @Test
        void isRejected() throws Exception {
            startProcess("selected");
        }

        @Test
        @Tag("docker")
        void isLeftOut() throws Exception {
            startProcess("left-out");
        }
    }

    static class InGradle extends Ordinary {}

    static class InTask extends Ordinary {
        /** Unlike {@code passes}, this test does not read the clock. */
        @Test
        void adds() {
            assertEquals(2, Math.addExact(1, 1));
        }
    }

    /** A class whose flaky test is listed in this module's {@code src/test/heddle/accepted-failures.txt}. */
    static class KnownInTask extends Ordinary {}

    @Simulated
    static class Annotated extends Ordinary {}

    /** Public, as JUnit 4 demands. */
    @RunWith(SimulatedRunner.class)
    public static class InJunit4 {
        @org.junit.Test
        public void passes() {
            assertEquals(LocalDate.of(2026, 1, 1), LocalDate.now());
        }

        @org.junit.Test
        public void races() throws InterruptedException {
            race();
        }
    }

    @RunWith(Parameterized.class)
    public static class Rows {
        @Parameterized.Parameter
        public int row;

        @Parameterized.Parameters
        public static List<Integer> rows() {
            return List.of(0, 1);
        }

        @org.junit.Test
        public void each() {
            Assume.assumeTrue(row == 0);
        }
    }

    /** A class whose test only the build finds, because it has no rows on the simulated date. */
    public static class RealRows extends Rows {
        @Parameterized.Parameters
        public static List<Integer> rows() {
            return LocalDate.now().equals(LocalDate.of(2026, 1, 1)) ? List.of() : List.of(0);
        }
    }

    /** A runner that names tests by sentences. The source of one test is its class, and the other has no source. */
    public static class SentenceRunner extends BlockJUnit4ClassRunner {
        public SentenceRunner(Class<?> type) throws InitializationError {
            super(type);
        }

        @Override
        protected Description describeChild(FrameworkMethod method) {
            String owner = method.getName().equals("passes") ? getName() : "A queue";
            return Description.createTestDescription(owner, "it " + method.getName());
        }
    }

    @RunWith(SentenceRunner.class)
    public static class InSentences extends InJunit4 {}

    private static Map<String, String> launch(Class<?> type) {
        return launch(DiscoverySelectors.selectClass(type));
    }

    /** Returns the results of the selected tests but those with the tag {@code docker}, and of failed containers. */
    private static Map<String, String> launch(DiscoverySelector selector) {
        Map<String, String> results = new TreeMap<>();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(selector).filters(TagFilter.excludeTags("docker")).build(),
                new TestExecutionListener() {
                    @Override
                    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                        if (test.isTest() || result.getStatus() == TestExecutionResult.Status.FAILED) {
                            results.merge(test.getDisplayName().replace("()", ""), result.getStatus().name(),
                                    String::concat);
                        }
                    }
                });
        return results;
    }

    private void assertNothingRanForReal() {
        assertArrayEquals(new String[0], traces.toFile().list());
    }

    private void assertOnlyTheSelectedTestRanForReal() {
        assertArrayEquals(new String[] {"selected"}, traces.toFile().list());
    }

    @Test
    @SetSystemProperty(key = "heddle.test", value = "true")
    void theEngineRunsTheSelectedTestsInsteadOfJupiter() {
        assertEquals(Map.of("passes", "SUCCESSFUL", "races", "FAILED", "isRejected", "FAILED"), launch(InGradle.class));
        assertNothingRanForReal();
    }

    @Test
    @SetSystemProperty(key = "heddle.test", value = "true")
    @SetSystemProperty(key = "heddle.acceptUnsupported", value = "true")
    void theEngineSkipsAnAcceptedTestButNeedsAnother() {
        assertEquals(Map.of("isRejected", "ABORTED", "Heddle", "FAILED"),
                launch(DiscoverySelectors.selectMethod(InGradle.class, "isRejected")));
        assertNothingRanForReal();
    }

    @Test
    @SetSystemProperty(key = "heddle.test", value = "true")
    void theEngineReportsEachRowOfJunit4() {
        assertEquals(Map.of("each[0]", "SUCCESSFUL", "each[1]", "ABORTED"), launch(Rows.class));
    }

    @Test
    @SetSystemProperty(key = "heddle.test", value = "true")
    void theEngineFailsASelectedTestThatItCannotFind() {
        assertEquals(Map.of("each", "FAILED", "Heddle", "FAILED"),
                launch(DiscoverySelectors.selectMethod(RealRows.class, "each")));
        assertEquals("FAILED", launch(RealRows.class).get("each"));
    }

    @Test
    @SetSystemProperty(key = "heddle.test", value = "true")
    void onlyTheEngineRunsTestsThatNameNoMethod() {
        assertEquals(Map.of("it passes", "SUCCESSFUL", "it races", "FAILED"), launch(InSentences.class));
    }

    static class WithScenario {
        @HeddleTest
        Scenario searches() {
            return Scenario.processes(1, () -> {});
        }

        @Test
        void passes() {}

        @Test
        @Tag("docker")
        void isLeftOut() {}
    }

    @Test
    @SetSystemProperty(key = "heddle.test", value = "true")
    void theEngineSkipsTheSearchOfAScenarioDespiteAFilter() {
        assertEquals(Map.of("passes", "SUCCESSFUL"), launch(WithScenario.class));
        assertEquals(Map.of("Heddle", "FAILED"),
                launch(DiscoverySelectors.selectMethod(WithScenario.class, "searches")));
    }

    @Test
    @SetSystemProperty(key = "heddle.executions", value = "1")
    void theAnnotationFailsAnUnsupportedTest() {
        assertEquals("FAILED", launch(Annotated.class).get("isRejected"));
        assertNothingRanForReal();
    }

    @Test
    @ClearSystemProperty(key = "heddle.schedule")
    void theAnnotationIgnoresTheScheduleOfAnotherClass(@TempDir Path directory) throws IOException {
        System.setProperty("heddle.schedule", Files.writeString(directory.resolve("other.schedule"),
                "heddle-schedule 2\ntarget: test:Other#test\nnodes: 1\nnetwork: fifo\nseed: 0\n\n").toString());

        assertEquals("FAILED", launch(Annotated.class).get("races"));
    }

    @Test
    @SetSystemProperty(key = "heddle.executions", value = "1")
    @ClearSystemProperty(key = "heddle.regressions")
    void theAnnotationFailsForTheScheduleOfAMissingTest(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("other.schedule"),
                "heddle-schedule 2\ntarget: test:Other#test\nnodes: 1\nnetwork: fifo\nseed: 0\n\n");
        System.setProperty("heddle.regressions", directory.toString());

        assertEquals("FAILED", launch(Annotated.class).get("passes"));
    }

    @Test
    @SetSystemProperty(key = "heddle.acceptUnsupported", value = "true")
    void theAnnotationRunsTheSelectedTests() {
        assertEquals(Map.of("passes", "SUCCESSFUL", "races", "FAILED", "isRejected", "SUCCESSFUL"),
                launch(Annotated.class));
        assertOnlyTheSelectedTestRanForReal();
    }

    @Test
    void theRunnerReportsToJunit4() {
        Result result = JUnitCore.runClasses(InJunit4.class);

        assertEquals(2, result.getRunCount());
        assertEquals(List.of("races"),
                result.getFailures().stream().map(failure -> failure.getDescription().getMethodName()).toList());
    }

    private static Map<String, TestReport.Status> inTask(String... arguments) {
        return inTask(InTask.class, arguments);
    }

    /** Runs a class as a build's task does, and returns its results. An argument is a setting or a test's name. */
    private static Map<String, TestReport.Status> inTask(Class<?> type, String... arguments) {
        Map<String, String> settings = Stream.of(arguments).filter(argument -> argument.startsWith("-D"))
                .map(argument -> argument.substring(2).split("="))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        List<String> tests = Stream.of(arguments).filter(argument -> !argument.startsWith("-D")).toList();
        EmbeddedSuite.Running running = EmbeddedSuite.start(Map.of(type, tests), List.of(), settings::get);
        List<TestVerdict> verdicts = running.classes().get(type.getName()).join();
        running.failureOfRun().ifPresent(failure -> {
            throw new IllegalStateException(failure);
        });
        return verdicts.stream().collect(Collectors.toMap(TestVerdict::test, verdict -> verdict.status().inReport()));
    }

    @Test
    void aTaskGetsEachStatus() {
        assertEquals(Map.of("passes", PASSED, "races", FAILED, "isRejected", FAILED),
                inTask("passes", "races", "isRejected"));
        assertEquals(Map.of("passes", PASSED, "isRejected", SKIPPED),
                inTask("passes", "isRejected", "-Dheddle.acceptUnsupported=true"));
        assertNothingRanForReal();
    }

    @Test
    @StdIo
    void aTaskWarnsAboutASettingOfScenarios(StdErr errors) {
        inTask("passes", "-Dheddle.nodes=3");
        assertTrue(errors.capturedString().contains("heddle.nodes has no effect"), errors::capturedString);
    }

    @Test
    void aTaskFailsIfNoTestWasChecked() {
        assertThrows(IllegalStateException.class, () -> inTask("unknown"));
    }

    /** The main class of a JVM that has its own environment variables. */
    static class TaskInChildJvm {
        public static void main(String[] arguments) {
            assertEquals(Map.of(), inTask("passes"));
        }
    }

    @Test
    void anEmptyPartPassesInTask(@TempDir Path project) throws IOException, InterruptedException {
        String emptyPart = new Shard(1, 2).select(List.of(InTask.class.getName())).isEmpty() ? "1/2" : "2/2";
        assertEquals(Map.of(), inTask("passes", "-Dheddle.shard=" + emptyPart));

        ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                TaskInChildJvm.class.getName());
        builder.environment().put("HEDDLE_SHARD", emptyPart);
        Process child = builder.directory(project.toFile()).redirectErrorStream(true).start();
        String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, child.waitFor(), output);
    }

    @Test
    void theShardOfAnotherModuleDoesNotStandInForAMissingOne() {
        inTask("passes", "-Dheddle.shard=1/2", "-Dheddle.testCommand=gradle :a:heddleTest");
        inTask("passes", "-Dheddle.shard=2/2", "-Dheddle.testCommand=gradle :b:heddleTest");

        List<Path> parts = Stream.of(1, 2)
                .map(part -> Path.of("target/heddle/test").resolve(new Shard(part, 2).fileName())).toList();
        assertTrue(sumOf(parts).missingShards().isPresent());
    }

    @Test
    void aTaskSpendsATimeBudgetOnlyOnConcurrentTests() {
        // The number of orders ends this run, and not the time.
        assertEquals(Map.of("adds", PASSED, "races", FAILED),
                inTask("adds", "races", "-Dheddle.time=1h"));

        assertEquals(List.of(1), merged(List.of(Path.of("target/heddle/test/result-1-of-1.json")))
                .stream().filter(verdict -> verdict.name().equals(InTask.class.getName() + "#adds"))
                .map(verdict -> verdict.executions().count()).toList());
    }

    @Test
    void aKnownFlakyTestDoesNotFailInTask() {
        assertEquals(Map.of("races", SKIPPED), inTask(KnownInTask.class, "races"));
    }

    private static MergedTests sumOf(List<Path> files) {
        return new MergedTests(files.stream().map(ResultFile::read).toList());
    }

    private static List<TestVerdict> merged(List<Path> files) {
        MergedTests sum = sumOf(files);
        assertEquals(Optional.empty(), sum.missingShards());
        return sum.verdicts();
    }
}
