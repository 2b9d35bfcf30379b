package dev.heddle.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Scenario;
import dev.heddle.junit.HeddleTest;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verdict.TestVerdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junitpioneer.jupiter.SetSystemProperty;

/** The behavior that a task such as {@code heddleTest} needs, which runs all tests of a project. */
class OwnTaskTest {
    static class Mixed {
        static Scenario scenario() {
            return Scenario.processes(1, () -> Thread.sleep(60_000));
        }

        @Test
        void checks() {
            Heddle.settings().executions(1).fuzz(Mixed::scenario);
        }

        @HeddleTest(executions = 1)
        Scenario isAnnotated() {
            return scenario();
        }

        @Test
        void races() throws InterruptedException {
            EntriesTest.race();
        }
    }

    private static List<TestVerdict> simulate(String... tests) {
        return EmbeddedSuite.simulate(Mixed.class, List.of(tests), 30, Map.of("heddle.testCommand", "task %s")::get);
    }

    @Test
    void aSearchIsNotNestedInASimulation() {
        // A method with @HeddleTest is no existing test, and gets no verdict.
        List<TestVerdict> verdicts = simulate("checks", "isAnnotated");
        assertEquals(List.of(Status.UNSUPPORTED),
                verdicts.stream().map(TestVerdict::status).toList(), verdicts::toString);
        assertTrue(verdicts.stream().allMatch(verdict -> verdict.lines().toString().contains("cannot be nested")),
                verdicts::toString);
        assertTrue(verdicts.get(0).lines().toString().contains("exclude the test"), verdicts::toString);
    }

    @Test
    void theReplayCommandNamesTheTask() {
        String lines = simulate("races").get(0).lines().toString();
        assertTrue(lines.contains(" task " + Mixed.class.getName()), lines);
    }

    @Test
    @SetSystemProperty(key = "heddle.executons", value = "1")
    void aMisspeltSettingIsRefused() {
        assertThrows(UsageException.class, () -> simulate("races"));
    }
}
