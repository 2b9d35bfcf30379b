package dev.heddle.harness.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.Match;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.run.trace.TraceWriter;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Latency;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.toy.RacyTarget;
import dev.heddle.harness.toy.Script;
import dev.heddle.harness.toy.ToyTask;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PreemptionTest {
    private static final RacyTarget TARGET = new RacyTarget();
    private static final String LOST_UPDATE = """
            boot n1
            command c1 -> n1 add
            preempt n1 at Counter.java:7
            deliver c1 -> n1 add #1
            run n1 add#1
            run n1 resume at Counter.java:7#1
            """;

    private final List<String> trace = new ArrayList<>();

    private Outcome replay(String events, List<Invariant> invariants) {
        Schedule schedule = new Schedule(Header.of("racy", 1, 1), Script.events(events));
        try (Replayer replayer = new Replayer(TARGET, invariants, schedule.header())) {
            return replayer.strict(schedule, new TraceWriter(trace::add)).outcome();
        }
    }

    @Test
    void aPreemptionMayBeForAnyOwnerOnANode() {
        String events = LOST_UPDATE.replace("preempt n1 at", "preempt n1/* at");

        assertInstanceOf(Outcome.Violated.class, replay(events, TARGET.invariants()));
    }

    @Test
    void othersRunWhileAHandlerIsPreempted() {
        assertInstanceOf(Outcome.Violated.class, replay(LOST_UPDATE, TARGET.invariants()));
        assertEquals("""
                preempt n1 at Counter.java:7
                deliver c1 -> n1 add #1
                  submit n1 add#1
                  submit n1 resume at Counter.java:7#1
                run n1 add#1
                  n1 count: 0 -> 1
                  n1 added: 0 -> 1
                run n1 resume at Counter.java:7#1
                  n1 added: 1 -> 2""",
                String.join("\n", trace.subList(trace.indexOf("preempt n1 at Counter.java:7"), trace.size())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1/other at Counter.java:7", "n1 at Counter.java:8", "n1 at Counter.java:7 #2"})
    void aPlanAppliesOnlyToItsActorPlaceAndOccurrence(String other) {
        Outcome outcome = replay(LOST_UPDATE.replace("n1 at Counter.java:7\n", other + "\n"), TARGET.invariants());
        assertEquals(6, assertInstanceOf(Outcome.Diverged.class, outcome).divergence().event());
    }

    @Test
    void aPlanWaitsForItsOccurrenceAndIsUsedOnce() {
        replay("""
                boot n1
                preempt n1 at Counter.java:7 #2
                command c1 -> n1 add
                command c1 -> n1 add
                command c1 -> n1 add
                deliver c1 -> n1 add #1
                deliver c1 -> n1 add #2
                run n1 resume at Counter.java:7#1
                deliver c1 -> n1 add #3
                """, List.of());
        assertEquals(List.of("deliver c1 -> n1 add #1", "deliver c1 -> n1 add #2",
                "  submit n1 resume at Counter.java:7#1", "deliver c1 -> n1 add #3"),
                trace.stream().filter(line -> line.matches("deliver.*|  submit n1 resume.*")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"preempt n1", "preempt n1 in A.java:1", "preempt n1 at A.java:1 2", "hold n1 for 5s",
        "hold n1 5ms", "preempt n1 at A.java:1 for two steps", "spurious-wakeup n1 at A.java:1 for 1 step"})
    void malformedLinesAreRefused(String line) {
        assertThrows(IllegalArgumentException.class, () -> Faults.VOCABULARY.parse(line));
    }

    @Test
    void stateIsNotCheckedWhileAHandlerIsPreempted() {
        List<Invariant> whole = List.of(new RacyTarget.Always("whole", counter -> !counter.halfDone));
        assertInstanceOf(Outcome.Passed.class, replay(LOST_UPDATE, whole));
        assertInstanceOf(Outcome.Passed.class, replay(LOST_UPDATE.replaceAll("run n1 resume.*", ""), whole));
    }

    @Test
    void eventsAreCheckedWhileAHandlerIsPreempted() {
        Invariant oneCommand = new Invariant() {
            @Override
            public String id() {
                return "event";
            }

            @Override
            public boolean builtIn() {
                return true;
            }

            @Override
            public EventMonitor newMonitor() {
                return (cluster, acted) -> cluster.clients().size() < 2 ? null : Violation.of(id(), List.of(), "two");
            }
        };
        Outcome outcome =
                replay(LOST_UPDATE.replace("run n1 add#1", "command c2 -> n1 add"), List.of(oneCommand));
        assertFalse(assertInstanceOf(Outcome.Violated.class, outcome).violation().advice().isEmpty());
        assertFalse(trace.contains("run n1 resume at Counter.java:7#1"));
    }

    @Test
    void aCrashEndsAPreemptedHandler() {
        String events = LOST_UPDATE.replace("run n1 add#1", "crash n1\nrecover n1");
        Outcome outcome = replay(events, TARGET.invariants());
        assertEquals("n1 has no such task pending",
                assertInstanceOf(Outcome.Diverged.class, outcome).divergence().blockedReason());
    }

    @Test
    void endingASuspendedThreadIsProgressForTheWatchdog() {
        List<Long> beats = new ArrayList<>();
        List<Event> events = Script.events(LOST_UPDATE.replaceAll("(?s)run n1 add.*", "crash n1"));
        try (Coordinator coordinator = new Coordinator(TARGET, List.of(), RunOptions.on(NetworkKind.FIFO))) {
            coordinator.run(1, ScheduleReplay.strict(events), (action, world) -> beats.add(coordinator.heartbeat()));
        }
        assertEquals(List.of(0L, 1L, 2L, 3L, 5L), beats.stream().map(beat -> beat - beats.get(0)).toList());
    }

    /** The exception misses, because the counter has no application code. Its step is saved as a plain delivery. */
    @Test
    void aStepWhoseFaultMissesCountsTowardsTheStepLimit() {
        RunOptions options = RunOptions.on(NetworkKind.FIFO).withTiming(Timing.SIMULATED);
        String events = """
                at 0s preempt n1 at Counter.java:7 for 1 step
                at 0s command c1 -> n1 add
                at 1s end""";
        List<Long> endNanos = new ArrayList<>();
        try (Coordinator coordinator = new Coordinator(TARGET, TARGET.invariants(), options)) {
            for (boolean withFault : List.of(false, true)) {
                Strategy replay = ScheduleReplay.strict(Script.events(events));
                coordinator.run(1, world -> {
                    Action next = replay.choose(world);
                    return withFault && next instanceof ToyTask ? missedFault(next, world) : next;
                }, StepListener.NONE);
                endNanos.add(coordinator.world().nowNanos());
            }
        }
        assertEquals(endNanos.get(0), endNanos.get(1));
    }

    private static Action missedFault(Action step, World world) {
        return Match.EXACT.find(Faults.VOCABULARY.parse("throw n1 during " + step.toEvent().line()), world);
    }

    /** The trace of a replay has one more step for each preemption, in which it is planned. */
    @ParameterizedTest
    @CsvSource({"ASYNCHRONOUS", "SIMULATED"})
    void aSearchInsertsItsPreemptionsIntoTheSchedule(Timing.Model model) throws ScheduleException {
        RunOptions options = RunOptions.on(NetworkKind.FIFO).withTiming(new Timing(model, Latency.DATACENTER));
        FuzzSettings settings = new FuzzSettings(TARGET.workload(), 2, 8, Set.of(), Map.of());
        int finds = 0;
        boolean resumedEarly = false;
        try (Coordinator search = new Coordinator(TARGET, TARGET.invariants(), options);
                Replayer replayer = new Replayer(TARGET, TARGET.invariants(), options)) {
            for (int i = 0; i < 150; i++) {
                NumberedExecution execution = new NumberedExecution(1, i);
                List<String> found = new ArrayList<>();
                Outcome outcome = execution.run(
                        search, settings, new TraceWriter(found::add));
                if (outcome instanceof Outcome.Violated) {
                    finds++;
                    Header header = Header.of("racy", 1, search.world().seed()).withTiming(options.timing());
                    String text = ScheduleFormat.write(new Schedule(header, search.events()));
                    assertTrue(text.contains("preempt n1 at Counter.java:7"), text);
                    resumedEarly |= text.contains(" for 1 step");
                    trace.clear();
                    Schedule read = ScheduleFormat.parse(text, "find", Faults.VOCABULARY);
                    assertEquals(outcome, replayer.strict(read, new TraceWriter(trace::add)).outcome(), text);
                    trace.removeIf(line -> line.contains("preempt n1"));
                    assertEquals(found, trace, text);
                    assertEquals(text, ScheduleFormat.write(new Schedule(header, replayer.coordinator().events())));
                }
            }
        }
        assertTrue(finds > 0);
        assertEquals(model == Timing.Model.SIMULATED, resumedEarly);
    }
}
