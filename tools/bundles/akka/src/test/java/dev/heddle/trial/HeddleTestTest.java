package dev.heddle.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import dev.heddle.api.ActorScenario;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.fuzz.LatencyProfile;
import dev.heddle.api.fuzz.TimingModel;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.junit.HeddleTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Tests each possible result of a {@code @HeddleTest} method. */
@Tag("long")
class HeddleTestTest {
    static class Holds {
        @HeddleTest(executions = 50)
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Breaks {
        @HeddleTest(bugs = "spills", regressions = "src/test/nowhere")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Taken {
        @HeddleTest(bugs = "spills", regressions = "target/taken")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Nested {
        @HeddleTest(executions = 1, regressions = "target/nested")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Kept {
        @HeddleTest(executions = 1, regressions = "src/test/corpora/kept")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Mended {
        @HeddleTest(executions = 1, regressions = "src/test/corpora/mended")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Stale {
        @HeddleTest(executions = 1, regressions = "src/test/corpora/stale")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Malformed {
        @HeddleTest(executions = 1, regressions = "src/test/corpora/malformed")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Broken {
        @HeddleTest(bugs = "throws")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Misspelt {
        @HeddleTest(bugs = "spils")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Hangs {
        @HeddleTest(bugs = "hangs")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Timed {
        @HeddleTest(settings = "time=soon")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Hurries {
        @HeddleTest(bugs = "hurries", regressions = "src/test/nowhere")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Distant {
        @HeddleTest(bugs = "spills", latency = LatencyProfile.WAN,
                regressions = "src/test/nowhere")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Later {
        @HeddleTest(bugs = "spills", settings = "beginsAt=2028-02-29", regressions = "src/test/nowhere")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Timeless {
        @HeddleTest(timeSeconds = -1)
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class InRounds {
        @HeddleTest(timing = TimingModel.ASYNCHRONOUS, settings = "rounds=2")
        Scenario neverSpills(Setup setup) {
            return new GlassScenario().glass(setup);
        }
    }

    static class Annotated {
        @HeddleTest
        @Tag("empty")
        void returnsNothing() {}

        @HeddleTest(executions = 1, skipProperties = Property.BuiltIn.NO_DATA_RACE)
        static ActorScenario isStatic(Setup setup) {
            return (ActorScenario) new GlassScenario().glass(setup);
        }
    }

    @Tag("outer")
    static class Outer {
        class Inner {
            @HeddleTest
            void returnsNothing() {}
        }
    }

    static class Overloaded extends Holds {
        Scenario neverSpills() {
            throw new AssertionError("this method is not a test");
        }
    }

    static class Derived extends Outer {}

    /** The result of one test case. */
    private record Said(String name, TestExecutionResult.Status status, String message) {}

    private static List<Said> run(Class<?> type, Map<String, String> parameters) {
        return finished(EngineTestKit.engine("heddle-scenarios").selectors(selectClass(type))
                .configurationParameters(parameters));
    }

    private static List<Said> finished(EngineTestKit.Builder request) {
        return request.execute().testEvents().finished().stream().map(HeddleTestTest::said).toList();
    }

    private static List<Said> run(Class<?> type) {
        return run(type, Map.of());
    }

    private static Said said(Event event) {
        TestExecutionResult result = event.getRequiredPayload(TestExecutionResult.class);
        return new Said(event.getTestDescriptor().getDisplayName(), result.getStatus(),
                result.getThrowable().map(Throwable::getMessage).orElse(""));
    }

    private static Said only(List<Said> all) {
        assertEquals(1, all.size(), all::toString);
        return all.get(0);
    }

    private static void assertHas(Said said, TestExecutionResult.Status status, String... parts) {
        assertEquals(status, said.status(), said::toString);
        for (String part : parts) {
            assertTrue(said.message().contains(part), () -> "'" + part + "' is not in: " + said.message());
        }
    }

    @Test
    void passesIfInvariantsHold() {
        assertEquals(List.of(new Said("fuzz seed 1", TestExecutionResult.Status.SUCCESSFUL, "")),
                run(Holds.class));
    }

    @Test
    void violationFailsWithExplanationAndAdviceForAnyWorkerCount() throws IOException {
        Path directory = Path.of("target/heddle/" + Breaks.class.getName() + ".neverSpills");
        Said said = only(run(Breaks.class));
        assertHas(said, TestExecutionResult.Status.FAILED,
                "never-spills violated by glass: glass has drops=4",
                "found by Breaks in execution ", "1-minimal", "glass gets pour from ", "drops from 3 to 4",
                "mkdir -p src/test/nowhere && cp -i " + directory.resolve("minimized.schedule")
                        + " src/test/nowhere/Breaks-never-spills-1.schedule",
                "mvn test -Dtest='" + Breaks.class.getName() + "#neverSpills' -Dheddle.schedule=");
        List<String> schedule = Files.readAllLines(directory.resolve("minimized.schedule"));
        assertEquals(4, schedule.stream().filter(line -> line.contains(" command c")).count());
        assertTrue(Files.exists(directory.resolve("found.schedule")));
        Files.delete(directory.resolve("minimized.schedule"));
        run(Breaks.class, Map.of("heddle.jobs", "2"));
        assertEquals(schedule, Files.readAllLines(directory.resolve("minimized.schedule")));
        assertTrue(Files.readString(directory.resolve("minimized.trace")).contains("drops"));

        assertHas(
                only(run(Breaks.class, Map.of("heddle.schedule", directory.resolve("minimized.schedule").toString()))),
                TestExecutionResult.Status.FAILED, "never-spills violated by glass", "minimized.schedule is replayed");
    }

    /** The failure's file name is taken by another schedule, which must not be overwritten. */
    @Test
    void savedSchedulesAreNotOverwritten() throws IOException {
        Path corpus = Files.createDirectories(Path.of("target/taken"));
        Path second = corpus.resolve("Taken-never-spills-1-2.schedule");
        Files.deleteIfExists(second);
        Files.writeString(corpus.resolve("Taken-never-spills-1.schedule"), "target: other\n");
        Path small = Path.of("target/heddle/" + Taken.class.getName() + ".neverSpills/minimized.schedule");
        assertHas(only(run(Taken.class)), TestExecutionResult.Status.FAILED,
                "to replay it in every build, save it as a regression schedule:",
                "  cp -i " + small + " " + second + System.lineSeparator());

        Files.copy(small, second);
        List<Said> all = run(Taken.class, Map.of("heddle.keepGoing", "true"));
        assertEquals(2, all.size(), all::toString);
        assertHas(all.get(1), TestExecutionResult.Status.FAILED, "it is already a regression schedule: " + second);
    }

    @Test
    void aScheduleThatDoesNotExistIsNamed() {
        assertHas(only(run(Holds.class, Map.of("heddle.schedule", "target/none.schedule"))),
                TestExecutionResult.Status.FAILED, "cannot find file 'target/none.schedule'");
    }

    @Test
    void bugSetsItsOptions() throws IOException {
        assertHas(only(run(Hurries.class)), TestExecutionResult.Status.FAILED, "never-spills violated by glass");
        assertTrue(Files.readString(Path.of("target/heddle/" + Hurries.class.getName() + ".neverSpills/found.schedule"))
                .contains("target-options: careless"));
    }

    @Test
    void latenciesAreThoseOfTheAnnotationOrOfAProperty() throws IOException {
        Path found = Path.of("target/heddle/" + Distant.class.getName() + ".neverSpills/found.schedule");
        assertHas(only(run(Distant.class)), TestExecutionResult.Status.FAILED);
        assertTrue(Files.readString(found).contains("timing: simulated wan"));
        run(Distant.class, Map.of("heddle.latency", "lossy"));
        assertTrue(Files.readString(found).contains("timing: simulated lossy"));
    }

    @Test
    void theDateIsThatOfTheAnnotationOrOfAProperty() throws IOException {
        Path found = Path.of("target/heddle/" + Later.class.getName() + ".neverSpills/found.schedule");
        assertHas(only(run(Later.class)), TestExecutionResult.Status.FAILED);
        assertTrue(Files.readString(found).contains("begins-at: 2028-02-29T00:00:00Z"));
        run(Later.class, Map.of("heddle.beginsAt", "2030-01-01T12:00:00+02:00"));
        assertTrue(Files.readString(found).contains("begins-at: 2030-01-01T10:00:00Z"));
    }

    @Test
    void anySettingCanBeInTheAnnotationOrAProperty(@TempDir Path directory) {
        assertHas(only(run(InRounds.class)), TestExecutionResult.Status.FAILED, "rounds requires simulated time");
        assertHas(only(run(Holds.class, Map.of("heddle.bugs", "spills"))), TestExecutionResult.Status.FAILED,
                "never-spills violated");
        Path missing = directory.resolve("known.txt");
        assertHas(only(run(Holds.class, Map.of("heddle.accept", missing.toString()))),
                TestExecutionResult.Status.FAILED, "heddle.accept: cannot read " + missing);
    }

    @Test
    void faultsCanBeAProperty() {
        assertHas(only(run(Holds.class, Map.of("heddle.faults", "crash,partiton"))), TestExecutionResult.Status.FAILED,
                "unknown fault 'partiton'; did you mean partition?");
    }

    @Test
    void propertiesOverrideTheAnnotation() {
        Map<String, String> parameters = Map.of("heddle.seed", "7", "heddle.executions", "2", "heddle.time", "5m");
        assertHas(only(run(Holds.class, parameters)), TestExecutionResult.Status.SUCCESSFUL);
        assertEquals("fuzz seed 7", only(run(Holds.class, parameters)).name());
        assertEquals("fuzz seed 1", only(run(Holds.class, Map.of("heddle.time", "1ms"))).name());
    }

    @Test
    void savedScheduleRunsFirstAsASeparateCase() {
        List<Said> all = run(Kept.class);
        assertEquals(3, all.size());
        assertEquals("spills-again.schedule", all.get(0).name());
        assertTrue(all.get(0).message().startsWith("spills-again.schedule: never-spills violated by glass: "),
                all.get(0).message());
        assertHas(all.get(0), TestExecutionResult.Status.FAILED,
                "when src/test/corpora/kept/spills-again.schedule is replayed", "drops from 3 to 4",
                "-Dheddle.schedule=");
        assertHas(all.get(1), TestExecutionResult.Status.ABORTED, "because a regression schedule fails");
        assertHas(all.get(2), TestExecutionResult.Status.FAILED, "com.example.Another is not on the classpath");
        assertHas(run(Kept.class, Map.of("heddle.keepGoing", "true")).get(1), TestExecutionResult.Status.SUCCESSFUL);
    }

    @Test
    void scheduleOfAFixedBugPasses() {
        List<Said> all = run(Mended.class);
        assertEquals("mended.schedule", all.get(0).name());
        assertHas(all.get(0), TestExecutionResult.Status.SUCCESSFUL);
    }

    @Test
    void equallyNamedSchedulesAreDistinguished() throws IOException {
        for (String directory : List.of("x", "y")) {
            Path nested = Files.createDirectories(Path.of("target/nested", directory));
            Files.writeString(nested.resolve("mended.schedule"),
                    Files.readString(Path.of("src/test/corpora/mended/mended.schedule")).replace("Mended", "Nested"));
        }
        assertEquals(List.of("x/mended.schedule", "y/mended.schedule", "fuzz seed 1"),
                run(Nested.class).stream().map(Said::name).toList());
    }

    @Test
    void divergingScheduleSuggestsAFix() {
        List<Said> all = run(Stale.class);
        assertEquals(List.of("no-violation.schedule", "still-breaks.schedule", "violation.schedule",
                "fuzz seed 1"),
                all.stream().map(Said::name).toList());
        assertHas(all.get(0), TestExecutionResult.Status.FAILED, "no longer replays: it diverges at event 3",
                "expected: deliver c1 -> glass fill #1", "pending: ", "record the schedule again or remove it");
        assertHas(all.get(1), TestExecutionResult.Status.FAILED, "never-spills violated by glass",
                "in an execution near it");
        // All of its commands still happen.
        assertHas(all.get(2), TestExecutionResult.Status.SUCCESSFUL);
    }

    @Test
    void aMalformedScheduleIsNamedWithItsLine() {
        assertHas(run(Malformed.class).get(0), TestExecutionResult.Status.FAILED, "malformed.schedule:");
    }

    @Test
    void brokenScenarioFailsWithItsCause() {
        assertHas(only(run(Broken.class)), TestExecutionResult.Status.FAILED,
                "Broken.neverSpills threw ", "there is no water");
        assertHas(only(run(Misspelt.class)), TestExecutionResult.Status.FAILED,
                "unknown bug 'spils'; did you mean spills? (known: hurries, spills, hangs, throws)");
    }

    @Test
    void misconfiguredTestFailsAsAWhole() {
        for (Map.Entry<String, Class<?>> test : Map.of("soon", Timed.class, "-1s", Timeless.class).entrySet()) {
            List<String> messages = EngineTestKit.engine("heddle-scenarios").selectors(selectClass(test.getValue()))
                    .execute().containerEvents().failed().stream().map(event -> said(event).message()).toList();
            assertEquals(List.of("time must be a duration, was '" + test.getKey()
                    + "'; use a positive number and a unit: 500ms, 30s, 5m or 1h"), messages);
        }
    }

    @Test
    @SetSystemProperty(key = Watchdog.PROPERTY, value = "1s")
    void aHandlerThatHangsFailsTheTest() {
        try {
            assertHas(only(run(Hangs.class)), TestExecutionResult.Status.FAILED,
                    "unsupported: a handler has been running for ", "Glass.poured", "keeps running",
                    "found.schedule");
        } finally {
            Security.setProperty(Glass.RELEASED, "");
        }
    }

    @Test
    void aMethodMustReturnItsScenario() {
        assertHas(only(finished(EngineTestKit.engine("heddle-scenarios").selectors(selectClass(Annotated.class))
                .filters(TagFilter.includeTags("empty")))), TestExecutionResult.Status.FAILED,
                "not have a no-argument method 'returnsNothing' that returns a dev.heddle.api.Scenario");
    }

    @Test
    void anInnerClassHasTheTagsOfItsOuterClass() {
        assertHas(only(finished(EngineTestKit.engine("heddle-scenarios").selectors(selectClass(Outer.class))
                .filters(TagFilter.includeTags("outer")))), TestExecutionResult.Status.FAILED);
    }

    @Test
    void anOverloadedScenarioIsRejected() {
        List<String> messages = EngineTestKit.engine("heddle-scenarios").selectors(selectClass(Overloaded.class))
                .execute().containerEvents().failed().stream().map(event -> said(event).message()).toList();
        assertEquals(List.of("two scenarios are named 'neverSpills'; rename one of the methods"), messages);
    }

    @Test
    void anInheritedInnerClassRuns() {
        assertHas(only(finished(EngineTestKit.engine("heddle-scenarios").selectors(selectClass(Derived.class)))),
                TestExecutionResult.Status.FAILED);
    }

    @Test
    void oneMethodCanBeSelected() {
        String id = "[engine:heddle-scenarios]/[class:" + Annotated.class.getName() + "]/[method:isStatic]/[case:any]";
        for (var selector : List.of(selectMethod(Annotated.class, "isStatic", Setup.class), selectUniqueId(id))) {
            assertHas(only(finished(EngineTestKit.engine("heddle-scenarios").selectors(selector))),
                    TestExecutionResult.Status.SUCCESSFUL);
        }
    }
}
