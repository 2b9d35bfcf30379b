package dev.heddle.harness.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.ScaleOut;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.trace.TraceWriter;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Latency;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.Script;
import dev.heddle.harness.toy.ToyTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedTimeTest {
    private static final Header HEADER = Header.of("toy", 3, 7).withTiming(Timing.SIMULATED);

    private static Schedule schedule(String events) {
        return new Schedule(HEADER, Script.events(events));
    }

    private static List<String> trace(Schedule schedule) {
        List<String> lines = new ArrayList<>();
        try (Replayer replayer = new Replayer(ToyTarget.of(3, Bug.NONE), List.of(), schedule.header())) {
            replayer.strict(schedule, new TraceWriter(lines::add));
        }
        return lines;
    }

    @ParameterizedTest
    @CsvSource({"FIFO, PT0S", "UDP, PT0S", "FIFO, PT1S"})
    @Tag("long")
    void findsReplayFromTheirInterventions(NetworkKind network, Duration reaction) throws Exception {
        ToyTarget target = ToyTarget.of(3, Bug.FORGETS).withReaction(reaction);
        RunOptions options = RunOptions.on(network).withTiming(new Timing(Timing.Model.SIMULATED, Latency.LOSSY))
                .withLimits(reaction.isZero() ? Limits.DEFAULT : Limits.ofTime(reaction.multipliedBy(3)));
        FuzzSettings settings = new FuzzSettings(
                target.workload(), target.clients(), -1, Faults.with(Faults.of(network), ScaleOut.KIND), Map.of());
        int finds = 0;
        try (Coordinator coordinator = new Coordinator(target, target.invariants(), options)) {
            for (int i = 0; i < 700 && finds < 30; i++) {
                NumberedExecution execution = new NumberedExecution(1, i);
                List<String> steps = new ArrayList<>();
                Outcome outcome =
                        execution.run(coordinator, settings, new TraceWriter(steps::add));
                if (outcome instanceof Outcome.Violated violated) {
                    finds++;
                    Header header = HEADER.withNetwork(network).withTiming(options.timing())
                            .withSeed(coordinator.world().seed());
                    String text = ScheduleFormat.write(new Schedule(header, coordinator.events()));
                    Schedule read = ScheduleFormat.parse(text, "find", Faults.VOCABULARY);
                    List<String> again = new ArrayList<>();
                    try (Replayer replayer = new Replayer(target, target.invariants(), header)) {
                        Outcome second = replayer.strict(read, new TraceWriter(again::add)).outcome();
                        assertTrue(outcome.sameAs(second), () -> text + second);
                    }
                    assertEquals(String.join("\n", steps), String.join("\n", again), text);
                    assertEquals(violated, outcome);
                }
            }
        }
        assertTrue(finds > 0);
    }

    @Test
    void removingAnUnrelatedCommandChangesNothingElse() {
        String others = """
                at 1s crash n3
                at 2s recover n3
                at 10s end
                """;
        List<String> with = trace(schedule("at 0.05s command c1 -> n1 put 1\n" + others));
        List<String> without = trace(schedule(others));
        List<String> rest = new ArrayList<>(with);
        rest.removeIf(line -> line.contains("c1"));
        assertEquals(without, rest);
    }

    @Test
    void anUnusualLatencyDelaysTheNextMessageOnly() {
        List<String> lines = trace(schedule("""
                at 0.05s delay n1 -> n2 5s
                at 5s end
                """));
        assertFalse(String.join("\n", lines).contains("deliver n1 -> n2"));
        assertTrue(String.join("\n", lines).contains("deliver n1 -> n3"));
    }

    @Test
    void aReservedNodeGetsNoMessagesUntilItIsAdded() {
        String[] trace = String.join("\n", trace(schedule("""
                at 0s reserve n3
                at 2s add n3
                at 5s end
                """))).split("add n3");
        assertFalse(trace[0].contains("boot n3") || trace[0].contains("deliver n1 -> n3"), trace[0]);
        assertTrue(trace[1].contains("deliver n3 -> n1"), trace[1]);
    }

    @Test
    void anEventThatIsNotPossibleIsNamed() {
        try (Replayer replayer = new Replayer(ToyTarget.of(3, Bug.NONE), List.of(), HEADER)) {
            Outcome outcome = replayer.strict(schedule("at 1s recover n3\nat 2s end"), StepListener.NONE).outcome();
            Event recover = Script.events("at 1s recover n3").get(0);
            assertEquals(recover.line(), assertInstanceOf(Outcome.Diverged.class, outcome).divergence().expected());
        }
    }

    @Test
    void aCrashPointThatIsNotReachedIsADivergence() {
        Schedule schedule = schedule("""
                at 0s command c1 -> n1 put 1
                at 0s crash n1 during deliver c1 -> n1 put 1 #1 after write 99
                at 1s end
                """);
        try (Replayer replayer = new Replayer(ToyTarget.of(3, Bug.NONE), List.of(), HEADER)) {
            Outcome outcome = replayer.strict(schedule, StepListener.NONE).outcome();
            assertTrue(outcome.toString().contains("the step ended before the fault"), outcome.toString());
        }
    }
}
