package dev.heddle.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.ExecutionRecorder;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.minimizer.engine.Racy;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The steps that diagrams leave out. */
class OutlineTest {
    private static Outline outline(Timing timing, String events) {
        return new Outline(recorded(timing, events));
    }

    private static ExecutionRecord recorded(Timing timing, String events) {
        Schedule schedule = new Schedule(
                Header.of("racy", 1, 1).withTiming(timing), events.lines().map(Faults.VOCABULARY::parse).toList());
        ExecutionRecorder recorder = new ExecutionRecorder();
        try (Replayer replayer = new Replayer(new Racy(), List.of(), schedule.header())) {
            assertInstanceOf(Outcome.Passed.class, replayer.strict(schedule, recorder).outcome());
        }
        return recorder.record();
    }

    @Test
    void aPreemptionTellsWhoStopsWhoRunsAndWhereItGoesOn() {
        Outline outline = outline(Timing.ASYNCHRONOUS, """
                boot n1
                command c1 -> n1 add
                preempt n1 at Racy.java:7
                deliver c1 -> n1 add #1
                run n1 work#1
                run n1 resume at Racy.java:7#1
                """);
        assertTrue(outline.isMinor(2));
        assertEquals("Racy.java:7", outline.preemptedAt(3));
        assertTrue(outline.isMeanwhile(4));
    }

    @Test
    void arrivalsAndInternalStepsAreLeftOut() {
        Outline outline = outline(Timing.SIMULATED, """
                at 0s hold n1 for 10ms
                at 0s command c1 -> n1 log
                at 1s command c1 -> n1 spoil
                at 2s end
                """);
        assertEquals(List.of(3, 5), IntStream.range(0, 8).filter(outline::isMinor).boxed().toList());
    }

    @Test
    void anArrivalOfTheScheduleIsShown() {
        assertFalse(outline(Timing.ASYNCHRONOUS, """
                boot n1
                command c1 -> n1 spoil
                arrive c1 -> n1 spoil #1
                deliver c1 -> n1 spoil #1
                """).isMinor(2));
    }

    @Test
    void theCausesOfTheLastStepAreNotFolded() {
        String counts = "at 0s command c1 -> n1 count\n".repeat(20);
        ExecutionRecord execution = recorded(Timing.SIMULATED,
                "at 0s command c1 -> n1 tell\nat 0s hold n1 for 10ms\n" + counts + "at 1s end");
        Outline outline = new Outline(execution);
        int cause = outline.cause(execution.steps().size() - 1);
        assertFalse(outline.isQuiet(cause));
        assertTrue(outline.isQuiet(cause + 1));
    }
}
