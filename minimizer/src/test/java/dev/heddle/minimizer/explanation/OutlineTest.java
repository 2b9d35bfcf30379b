package dev.heddle.minimizer.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.event.Run;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.log.LogLine;
import dev.heddle.harness.run.ExecutionRecord;
import dev.heddle.harness.run.ExecutionRecorder;
import dev.heddle.harness.run.Replayer;
import dev.heddle.harness.run.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.strategy.Outcome;
import dev.heddle.minimizer.engine.Racy;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The steps that explanations leave out, and the words for preemptions and deadlocks. */
class OutlineTest {
    private static final Outcome.Violated END = new Outcome.Violated(Violation.of("counted", List.of("n1"), "wrong"));

    private static ExecutionRecord recorded(Timing timing, String events) {
        Schedule schedule = new Schedule(
                Header.of("racy", 1, 1).withTiming(timing), events.lines().map(Faults.VOCABULARY::parse).toList());
        ExecutionRecorder recorder = new ExecutionRecorder();
        try (Replayer replayer = new Replayer(new Racy(), List.of(), schedule.header())) {
            assertInstanceOf(Outcome.Passed.class, replayer.strict(schedule, recorder).outcome());
        }
        return recorder.record();
    }

    /** Returns the explanation without the times and the final state. */
    private static String story(ExecutionRecord execution) {
        return new Explanation(execution, END).lines().stream()
                .takeWhile(line -> !line.isEmpty())
                .map(line -> line.replaceFirst("\\[[0-9.]+s] ", "") + "\n")
                .collect(Collectors.joining());
    }

    @Test
    void aPreemptionTellsWhoStopsWhoRunsAndWhereItGoesOn() {
        assertEquals("""
                1. n1 starts.
                2. c1 asks n1 to add.
                4. n1 gets add from c1: starts work #1; then is preempted at Racy.java:7, until step 6.
                5. meanwhile, n1 runs work #1: count 0 -> 1.
                6. n1 resumes at Racy.java:7, where it stopped in step 4: nothing changes.
                counted is violated: wrong.
                """, story(recorded(Timing.ASYNCHRONOUS, """
                boot n1
                command c1 -> n1 add
                preempt n1 at Racy.java:7
                deliver c1 -> n1 add #1
                run n1 work#1
                run n1 resume at Racy.java:7#1
                """)));
    }

    @Test
    void arrivalsAndInternalStepsAreLeftOut() {
        assertEquals("""
                1. n1 starts.
                2. n1 gets no processor for 10 ms.
                3. c1 asks n1 to log.
                5. n1 gets log from c1: nothing changes.
                7. c1 asks n1 to spoil.
                8. n1 gets spoil from c1: count 0 -> -1.
                counted is violated: wrong.
                Arrivals in mailboxes and steps of the libraries' own actors are left out; the trace has them.
                """, story(recorded(Timing.SIMULATED, """
                at 0s hold n1 for 10ms
                at 0s command c1 -> n1 log
                at 1s command c1 -> n1 spoil
                at 2s end
                """)));
    }

    @Test
    void anArrivalOfTheScheduleIsShown() {
        String story = story(recorded(Timing.ASYNCHRONOUS, """
                boot n1
                command c1 -> n1 spoil
                arrive c1 -> n1 spoil #1
                deliver c1 -> n1 spoil #1
                """));
        assertTrue(story.contains("3. spoil from c1 to n1 arrives, and waits in the mailbox.\n"), story);
    }

    @Test
    void theCausesOfTheLastStepAreNotFolded() {
        String counts = "at 0s command c1 -> n1 count\n".repeat(20);
        String story = story(recorded(Timing.SIMULATED,
                "at 0s command c1 -> n1 tell\nat 0s hold n1 for 10ms\n" + counts + "at 1s end"));
        assertTrue(story.contains("n1 gets tell from c1: sends Told to n1.\n"), story);
        assertTrue(story.contains("steps that change no state"), story);
    }

    @Test
    void aDeadlockShowsItsStacks() {
        List<LogLine> log = List.of(
                new LogLine("n1/a", LogLine.STACK, "Bank.lock(Bank.java:9) < Bank.pay(Bank.java:4)"),
                new LogLine("n1/a", "INFO", "unrelated"),
                new LogLine("n1/b", LogLine.STACK, "Bank.lock(Bank.java:9)"));
        StepRecord step = new StepRecord(new Run("n1/b", "pay", 1), Event.UNTIMED, true, null,
                new StepRecord.Output(List.of(), List.of(), log, null, true), List.of());
        assertEquals("""
                1. n1/b runs pay #1: waits.
                counted is violated: wrong.
                The stack of n1/a:
                - Bank.lock(Bank.java:9)
                - Bank.pay(Bank.java:4)
                The stack of n1/b:
                - Bank.lock(Bank.java:9)
                """, story(new ExecutionRecord(List.of("n1"), List.of(step), List.of())));
    }
}
