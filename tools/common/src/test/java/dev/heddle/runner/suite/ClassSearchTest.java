package dev.heddle.runner.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.world.thread.LoopThrottle;
import dev.heddle.runner.RunControl;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.settings.InterleavingPlan;
import dev.heddle.system.suite.TestSelection;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ClassSearchTest {
    private static final TestClasses CLASSES = TestClasses.of(ClassSearchTest.class);

    @AutoClose
    private static final TestExecutor EXECUTOR = new TestExecutor(CLASSES, RunControl.NONE);

    private static TestSelection select(String name) {
        return TestSelection.parse("dev.heddle.awkward." + name);
    }

    private static ClassSearch search(String name, int executions, Schedule... kept) {
        SuiteOptions options = new SuiteOptions(CLASSES,
                new InterleavingPlan(1, null, executions, InterleavingPlan.UNTIMED),
                Stream.of(kept).map(one -> ScheduleFile.of(Path.of("unused"), one)).toList(),
                AcceptedFailures.NONE, Path.of("unused"), Path::toString);
        ClassSearch search = new ClassSearch(select(name), options, _ -> {}, () -> false);
        IntStream.range(0, executions).forEach(number -> search.run(EXECUTOR, number));
        return search;
    }

    private static void assertPasses(String test, int executions) {
        TestTally tally = search("SlowLoops#" + test, executions).tallies(EXECUTOR).get(test);
        assertEquals(executions, tally.executions);
        assertEquals(0, tally.failures);
    }

    @Test
    void throttlingDoesNotFailASoundTest() {
        assertPasses("finishesInTime", 1);
        assertPasses("finishesInTime", 2);
        assertPasses("countsPolls", 3);
    }

    @Test
    void skippingAPollingLoopDoesNotChangeTheSchedule() {
        Interleaving fixed = Interleaving.fixed(select("SlowLoops#polls"));
        SuiteExecution first = EXECUTOR.search(fixed, "", new NumberedExecution(1, 0), ClassChoicePoints.NONE);
        assertFalse(first.throttled());
        for (int number = 1; number < 7; number++) {
            NumberedExecution execution = new NumberedExecution(1, number);
            SuiteExecution quick = EXECUTOR.search(fixed, "", execution, first.points());
            SuiteExecution full = EXECUTOR.search(fixed, "", execution, first.points(), LoopThrottle.Mode.OFF);

            assertTrue(quick.throttled());
            assertEquals(full.fingerprint(), quick.fingerprint());
            // A replay takes one step to plan each deviation.
            assertEquals(quick.steps() + quick.interleaving().deviations().size(),
                    EXECUTOR.replay(quick.interleaving(), "").steps());
        }
    }

    @Test
    void aSelectionThatMatchesNothingEndsAtOnce() {
        assertTrue(search("Mixed#missing", 1).classProgress().over());
    }

    @Test
    void aScheduleIsNotOrphanedBecauseAnEarlierTestHangs() {
        Interleaving all = Interleaving.fixed(select("HangsFirst"));
        ClassSearch search = search("HangsFirst", 1, all.schedule("passes"), all.schedule("deleted"));

        assertFalse(search.tallies(EXECUTOR).containsKey("deleted"));
        assertTrue(search.tallies(EXECUTOR).get("passes").rejection.what().endsWith("hangs"));
    }
}
