package dev.heddle.trial;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.junit.SbtTests;
import dev.heddle.junit.Simulated;
import dev.heddle.junit.SimulatedRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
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
import org.junit.runner.JUnitCore;
import org.junit.runner.Result;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;
import org.junitpioneer.jupiter.ClearSystemProperty;
import org.junitpioneer.jupiter.SetSystemProperty;
import sbt.testing.Logger;
import sbt.testing.Runner;
import sbt.testing.Selector;
import sbt.testing.Status;
import sbt.testing.TaskDef;
import sbt.testing.TestSelector;

/** Runs ordinary tests through the entries for Gradle, sbt, JUnit 4 and {@code @Simulated}. */
@SetSystemProperty(key = "heddle.executions", value = "30")
@ClearSystemProperty(key = EntriesTest.TRACES)
class EntriesTest {

    /** The property with the folder in which a test leaves a file if it runs for real. */
    static final String TRACES = "traces";

    @TempDir
    private Path traces;

    @BeforeEach
    void publishFolder() {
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

    static class InSbt extends Ordinary {}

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

    private void assertOnlyTheSelectedTestRanForReal() {
        assertArrayEquals(new String[] {"selected"}, traces.toFile().list());
    }

    @Test
    @SetSystemProperty(key = "heddle.test", value = "true")
    void theEngineRunsTheSelectedTestsInsteadOfJupiter() {
        assertEquals(Map.of("passes", "SUCCESSFUL", "races", "FAILED", "isRejected", "SUCCESSFUL"),
                launch(InGradle.class));
        assertOnlyTheSelectedTestRanForReal();
    }

    @Test
    @SetSystemProperty(key = "heddle.test", value = "true")
    void theEngineReportsEachRowOfJunit4() {
        assertEquals(Map.of("each[0]", "SUCCESSFUL", "each[1]", "ABORTED"), launch(Rows.class));
    }

    @Test
    @SetSystemProperty(key = "heddle.test", value = "true")
    void theEngineFailsASelectedTestThatItCannotFind() {
        assertEquals(Map.of("each", "FAILED"), launch(DiscoverySelectors.selectMethod(RealRows.class, "each")));
    }

    @Test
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

    /** Runs the named tests as sbt does, and returns their results. */
    private static Map<String, Status> inSbt(String... tests) {
        Map<String, Status> results = new TreeMap<>();
        SbtTests framework = new SbtTests();
        Runner runner = framework.runner(tests, new String[0], EntriesTest.class.getClassLoader());
        TaskDef type = new TaskDef(InSbt.class.getName(), framework.fingerprints()[3], false, new Selector[0]);
        runner.tasks(new TaskDef[] {type})[0].execute(
                event -> results.put(((TestSelector) event.selector()).testName(), event.status()), new Logger[0]);
        runner.done();
        return results;
    }

    @Test
    void theFrameworkReportsToSbt() {
        assertEquals(Map.of("passes", Status.Success, "races", Status.Failure, "isRejected", Status.Success),
                inSbt("passes", "races", "isRejected"));
        assertOnlyTheSelectedTestRanForReal();
    }

    @Test
    void sbtFailsIfNoTestWasChecked() {
        assertThrows(IllegalStateException.class, () -> inSbt("unknown"));
    }
}
