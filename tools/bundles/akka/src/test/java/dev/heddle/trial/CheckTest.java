package dev.heddle.trial;

import static dev.heddle.api.Property.repliesToEachCommand;
import static dev.heddle.api.akka.Actors.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.AbstractActor;
import dev.heddle.Heddle;
import dev.heddle.api.Scenario;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.embedded.CallingTest;
import dev.heddle.runner.embedded.CheckSettings;
import dev.heddle.runner.embedded.ScenarioInTest;
import dev.heddle.runner.schedule.ScenarioName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Heddle called as a library, as from any test framework. */
class CheckTest {
    /** Drips once after its start. */
    private static final class Tap extends AbstractActor {
        private int drops;

        @Override
        public void preStart() {
            getSelf().tell("drip", getSelf());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchEquals("drip", drip -> drops++).build();
        }
    }

    private static Scenario full() {
        var glass = node("glass", n -> new Glass(false, false));
        return Scenario.of(glass)
                .clientsSend(glass, rng -> "pour")
                .always("holds", s -> s.of(glass).drops() <= Glass.HOLDS);
    }

    private Scenario ofAnInstance() {
        return full();
    }

    @Test
    void passesIfEverythingHolds() {
        Heddle.settings().executions(20).fuzz(CheckTest::full);
        Heddle.settings().executions(20).fuzz(this::ofAnInstance);
    }

    private static Scenario overflowing() {
        var glass = node("glass", n -> new Glass(true, false));
        return Scenario.of(glass).clientsSend(glass, rng -> "pour").never("spills", s -> s.of(glass).drops() > 3);
    }

    private static Path scheduleOf(String method, Path directory) throws IOException {
        return Files.writeString(directory.resolve(method + ".schedule"), "heddle-schedule 2\ntarget: "
                + CheckTest.class.getName() + "#" + method + "\nnodes: 1\nnetwork: fifo\nseed: 1\n\n");
    }

    @Test
    @Tag("long")
    void theScheduleOfAnotherScenarioDoesNotMakeACheckPass(@TempDir Path directory) throws IOException {
        String other = scheduleOf("full", directory).toString();
        List<Runnable> cases = new ArrayList<>();
        ScenarioInTest check = new ScenarioInTest(new ScenarioName(CheckTest.class.getName(), "overflowing"),
                CheckTest.class, CallingTest.ofMethod(CheckTest.class.getName(), "overflowing"));
        new CheckSettings().set("executions", 20).run(check, Map.of("heddle.schedule", other)::get, cases::add);

        String violation = assertThrows(AssertionError.class, () -> cases.forEach(Runnable::run)).getMessage();
        assertTrue(violation.startsWith("spills violated"), violation);
        String refusal = assertThrows(RuntimeException.class,
                () -> Heddle.settings().schedule(Path.of(other)).fuzz(CheckTest::overflowing)).getMessage();
        assertTrue(refusal.contains("but this test checks"), refusal);
    }

    @Test
    void aScheduleThatBelongsToNoScenarioIsReported(@TempDir Path corpus) throws IOException {
        scheduleOf("overflowing", corpus);
        Heddle.settings().executions(5).regressions(corpus).fuzz(CheckTest::full);

        scheduleOf("renamed", corpus);
        String message = assertThrows(RuntimeException.class,
                () -> Heddle.settings().executions(5).regressions(corpus).fuzz(CheckTest::full)).getMessage();
        assertTrue(message.contains("renamed.schedule is never replayed"), message);
    }

    @Test
    void throwsTheExplanationAtTheCallersLine() {
        AssertionError error = assertThrows(AssertionError.class, () -> Heddle.settings().executions(20).fuzz(() -> {
            var glass = node("glass", n -> new Glass(true, false));
            return Scenario.of(glass).clientsSend(glass, rng -> "pour").never("spills", s -> s.of(glass).drops() > 3);
        }));
        assertTrue(error.getMessage().startsWith("spills violated by glass: glass has drops=4"), error.getMessage());
        assertTrue(error.getMessage().contains("drops from 3 to 4"), error.getMessage());
        assertEquals(CheckTest.class.getName(), error.getStackTrace()[0].getClassName());
        Path directory =
                Path.of("target", "heddle", CheckTest.class.getName() + ".throwsTheExplanationAtTheCallersLine");
        assertTrue(Files.exists(directory.resolve("minimized.schedule")), directory.toString());
    }

    @Test
    void leavesNoPageOfAnEarlierSearch() throws IOException {
        Path directory = Path.of("target", "heddle", CheckTest.class.getName() + ".leavesNoPageOfAnEarlierSearch");
        Path page = Files.writeString(Files.createDirectories(directory).resolve("index.html"), OutputFiles.COMMENT);

        assertThrows(UsageException.class, () -> Heddle.fuzz(() -> full().clients(0)));

        assertFalse(Files.exists(page));
    }

    @Test
    @Tag("long")
    void reportsAFindWhenTheTimeForMinimizingIsUp() {
        String message = assertThrows(AssertionError.class,
                () -> Heddle.settings().minimizeTime(Duration.ofMillis(1)).fuzz(() -> {
                    var glass = node("glass", n -> new Glass(true, false));
                    return Scenario.of(glass).clientsSend(glass, rng -> "pour").never("spills",
                            s -> s.of(glass).drops() > 3);
                })).getMessage();
        assertTrue(message.startsWith("spills violated") && message.contains("(time limit reached)"), message);
    }

    @Test
    @Tag("long")
    void tellsSeveralScenariosOfAMethodApart() {
        Heddle.settings().executions(20).fuzz(() -> full());
        assertThrows(AssertionError.class,
                () -> Heddle.settings().executions(20).fuzz(() -> full().never("runs", s -> true)));
    }

    @Test
    void reportsAMistakeWithoutTheStackTraceOfHeddle() {
        UsageException ofScenario = assertThrows(UsageException.class, () -> Heddle.fuzz(() -> full().clients(0)));
        assertEquals("clients must be positive, was 0", ofScenario.getMessage());
        UsageException ofSettings = assertThrows(
                UsageException.class, () -> Heddle.settings().set("network", "upd").fuzz(CheckTest::full));
        for (UsageException mistake : List.of(ofScenario, ofSettings)) {
            assertEquals(List.of(CheckTest.class.getName()), Stream.of(mistake.getStackTrace())
                    .map(StackTraceElement::getClassName)
                    .filter(type -> type.startsWith("dev.heddle."))
                    .distinct().toList());
        }
    }

    private static String inconclusive(ScenarioSupplier scenario) {
        return assertThrows(AssertionError.class, () -> Heddle.settings().executions(20).fuzz(scenario)).getMessage()
                .replaceAll("\\s+", " ");
    }

    @Test
    @Tag("long")
    void refusesAScenarioInWhichNothingIsChecked() {
        assertEquals(
                "inconclusive: the search checked nothing: the scenario has no properties (add one with"
                        + " always, never or eventually);"
                        + " no actor received a message after startup; clients issued no commands;"
                        + " send commands with clientsSend, and run long enough to deliver them"
                        + " to pass without this evidence, add .waives(\"exercised\") to the scenario"
                        + " (fuzz seed 1, 20 executions)",
                inconclusive(() -> Scenario.of(node("glass", n -> new Glass(false, false)))));
        String withoutCommands = inconclusive(() -> Scenario.of(node("tap", n -> new Tap()))
                .check(repliesToEachCommand(Duration.ofSeconds(1))));
        assertTrue(withoutCommands.startsWith(
                "inconclusive: no-progress was never checked"),
                withoutCommands);
    }

    @Test
    void needsNoPropertiesIfActorsRun() {
        Heddle.settings().executions(20).fuzz(() -> Scenario.of(node("tap", n -> new Tap())));
    }

    @Test
    void skipsAnInvariantByName() {
        Heddle.settings().executions(20).skipProperties("runs").fuzz(() -> full().never("runs", s -> true));
    }

    @Test
    void aRejectionClaimsNoHangingThread() {
        AssertionError error =
                assertThrows(AssertionError.class, () -> Heddle.fuzz(() -> Scenario.of(node("tap", n -> {
                    System.exit(1);
                    return new Tap();
                }))));

        assertTrue(error.getMessage().startsWith("unsupported: "), error.getMessage());
        assertFalse(error.getMessage().contains("hangs"), error.getMessage());
    }

    @Test
    void needsNoCommandsIfActorsStartByThemselves() {
        Heddle.settings().executions(20).fuzz(() -> {
            var tap = node("tap", n -> new Tap());
            return Scenario.of(tap).always("drips", s -> s.of(tap).drops <= 1);
        });
    }

    @Test
    @Tag("long")
    void simulatesTheGivenLatencies() throws IOException {
        assertThrows(AssertionError.class,
                () -> Heddle.settings().latency(Duration.ofSeconds(1), Duration.ofSeconds(2)).fuzz(
                        () -> full().never("runs", s -> true)));
        assertTrue(Files.readString(Path.of(
                "target/heddle", CheckTest.class.getName() + ".simulatesTheGivenLatencies", "found.schedule"))
                .contains("timing: simulated 1000000us..2000000us"));
    }

    @Test
    void refusesVariablesFromOutside() {
        StringBuilder outside = new StringBuilder();
        ScenarioSupplier uses = () -> {
            outside.append('x');
            return full();
        };
        assertEquals("the scenario's lambda captures a value: a java.lang.StringBuilder; create the value"
                + " inside the lambda, because Heddle reloads the class",
                assertThrows(UsageException.class, () -> Heddle.fuzz(uses)).getMessage());
    }

    /** Libraries load their configuration through this loader, often only when a handler first uses them. */
    @Test
    void actorsRunWithTheApplicationsContextClassLoader() {
        Heddle.settings().executions(2).fuzz(() -> {
            ClassLoader[] seen = {Tap.class.getClassLoader()};
            return Scenario.of(node("tap", n -> {
                seen[0] = Thread.currentThread().getContextClassLoader();
                return new Tap();
            })).always("own-loader", s -> seen[0] == Tap.class.getClassLoader());
        });
    }
}
