package dev.heddle.harness.inject.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Failure;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.replay.ScheduleReplay;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyMessage;
import dev.heddle.harness.toy.ToyTask;
import dev.heddle.harness.toy.ToyTimer;
import dev.heddle.harness.world.disk.NodeDisk;
import dev.heddle.harness.world.disk.TornRecord;
import dev.heddle.harness.world.error.InjectedException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests faults injected while a handler runs. */
class HandlerFaultsTest {
    private static final String DELIVER = "deliver n1 -> n2 a #1";

    private final Bench bench = Bench.up(2, NetworkKind.FIFO);
    private final NodeDisk disk = bench.node("n2").disk();

    /** Makes two synced writes, with sends before, between and after. Its cleanup must have no effect after a crash. */
    private void persist() {
        try {
            bench.send("n2", "n1", "before");
            disk.write("one");
            disk.sync();
            bench.send("n2", "n1", "between");
            disk.write("two");
            disk.sync();
            bench.send("n2", "n1", "after");
        } catch (Throwable caught) {
            bench.send("n2", "n1", "caught");
            disk.write("caught");
            disk.sync();
            bench.arm("n2", "caught", 1);
            bench.submit("n2", "caught");
            bench.world.port().failed(new Failure(1, "n2", new IllegalStateException(caught)));
            throw caught;
        }
    }

    private static final String BEFORE = "n2 -> n1 before";

    @ParameterizedTest
    @CsvSource({"write 1, false, 0", "sync 1, false, 1", "write 2, true, 1", "sync 2, true, 2"})
    void nodeCrashesAfterTheGivenOperation(String point, boolean between, int durable) {
        bench.send("n1", "n2", "a", this::persist);
        String line = "crash n2 during " + DELIVER + " after " + point;
        assertTrue(bench.follow(line));
        assertEquals(line, bench.last());
        assertFalse(bench.world.faultFree());
        assertFalse(bench.node("n2").up());
        assertEquals(1, bench.world.nodeSet().upCount());
        assertEquals(List.of("one", "two").subList(0, durable), disk.records());
        assertEquals(between ? List.of(BEFORE) : List.of(BEFORE), bench.deliverable());
        assertEquals(between ? 2 : 1, bench.world.channel("n2", "n1").size());
        assertEquals(0, bench.world.timerCount() + bench.world.ready().size());
        assertNull(bench.world.cluster().failure());
        assertEquals(List.of("stop n2"), bench.log);
        assertEquals(1, bench.world.acted());
        assertTrue(bench.follow("recover n2"));
        disk.write("three");
        disk.sync();
        assertEquals(durable + 1, disk.records().size(), "nothing is left of the point");
    }

    @Test
    void handlerThatEndsBeforeTheCrashPointRunsNormally() {
        bench.send("n1", "n2", "a", this::persist);
        assertTrue(bench.follow("crash n2 during " + DELIVER + " after write 3"));
        assertEquals(DELIVER, bench.last());
        assertTrue(bench.node("n2").up());
        disk.write("three");
        assertTrue(bench.node("n2").up(), "the next handler has nothing to do with it");
    }

    @Test
    void aTornTailCanBeLeftInTheMiddleOfAHandler() {
        bench.send("n1", "n2", "a", this::persist);
        assertTrue(bench.follow("storage-error n2 torn"));
        assertTrue(bench.follow("crash n2 during " + DELIVER + " after write 2"));
        assertEquals(List.of("one", new TornRecord()), disk.records());
    }

    @Test
    void timersAndTasksHaveCrashPoints() {
        bench.world.port().arm(new ToyTimer(bench.at("n2"), 1, "t", this::persist));
        assertTrue(bench.follow("crash n2 during fire n2 t #1 after sync 1"));
        assertTrue(bench.follow("recover n2"));
        bench.world.port().submit(new ToyTask(bench.at("n2/x"), "j", this::persist));
        assertTrue(bench.follow("crash n2 during run n2/x j#1 after sync 1"));
        assertFalse(bench.node("n2").up());
        assertEquals(List.of("one", "one"), disk.records());
    }

    @Test
    void anExceptionIsThrownAsTheHandlerIsEntered() {
        List<Object> thrown = new ArrayList<>();
        ToyMessage letter = new ToyMessage(bench.at("n1"), bench.at("n2"), "a", l -> {
            try {
                bench.world.port().enters();
                thrown.add("entered");
            } catch (InjectedException e) {
                thrown.add(e.getClass());
                bench.world.port().failed(new Failure(1, "n2", new IllegalStateException("wrapped", e)));
            }
        });
        bench.world.port().send(letter);
        bench.send("n1", "n2", "b", () -> thrown.add("b"));
        String line = "throw n2 during " + DELIVER;
        assertTrue(bench.follow(line));
        assertEquals(line, bench.last());
        assertFalse(bench.world.faultFree());
        assertEquals(List.of(InjectedException.class), thrown);
        assertNull(bench.world.cluster().failure(), "the target is not to blame");
        assertTrue(bench.follow("deliver n1 -> n2 b #1"));
        assertEquals("b", thrown.get(1));
    }

    @Test
    void nothingIsThrownIfNoHandlerIsEntered() {
        bench.send("n1", "n2", "a");
        assertTrue(bench.follow("throw n2 during " + DELIVER));
        assertEquals(DELIVER, bench.last());
        bench.send("n1", "n2", "b", () -> bench.log.add("b is handled"));
        assertTrue(bench.follow("deliver n1 -> n2 b #1"));
        assertTrue(bench.log.contains("b is handled"));
    }

    /** A missed fault is recorded as a plain delivery, so the execution must stay fault-free, like its replay. */
    @ParameterizedTest
    @ValueSource(strings = {"crash n2 during " + DELIVER + " after write 1", "throw n2 during " + DELIVER})
    void missedFaultDoesNotCount(String line) {
        bench.send("n1", "n2", "a");
        assertTrue(bench.follow(line));
        assertTrue(bench.world.faultFree());
    }

    @Test
    void handlerFaultRequiresAPendingAction() {
        assertFalse(bench.follow("throw n2 during " + DELIVER));
        assertFalse(bench.follow("crash n2 during " + DELIVER + " after write 1"));
    }

    /** The schedule specifies a fault that the handler never triggers. */
    @ParameterizedTest
    @ValueSource(
            strings = {"crash n2 during deliver n1 -> n2 a #1 after write 9", "throw n2 during deliver n1 -> n2 a #1"})
    void strictReplayDivergesIfTheFaultDoesNotTrigger(String line) {
        bench.send("n1", "n2", "a");
        ScheduleReplay replay = ScheduleReplay.strict(List.of(Faults.VOCABULARY.parse(line)));
        bench.apply(replay.choose(bench.world));
        assertNull(replay.choose(bench.world));
        assertEquals(
                new Divergence(1, line, "the step ended before the fault", List.of(DELIVER)), replay.divergence());
    }

    @Test
    void strictReplayDivergesAtTheLastEventToo() {
        bench.send("n1", "n2", "a");
        ScheduleReplay replay = ScheduleReplay.strict(List.of(Faults.VOCABULARY.parse("throw n2 during " + DELIVER)));
        bench.apply(replay.choose(bench.world));
        replay.finish(new Outcome.Passed(), bench.world.preemptions());
        assertEquals(1, replay.divergence().event());
    }

    @Test
    void strictReplayDivergesIfThePlaceOfAPreemptionIsNotReached() {
        ScheduleReplay replay = ScheduleReplay.strict(List.of(Faults.VOCABULARY.parse("preempt n2 at Moved.java:7")));
        bench.apply(replay.choose(bench.world));
        assertInstanceOf(Outcome.Diverged.class, replay.finish(new Outcome.Passed(), bench.world.preemptions()));
    }

    @ParameterizedTest
    @CsvSource({"crash n2 during " + DELIVER + " after write 1", "throw n2 during " + DELIVER})
    void theTimeToRecoverCountsFromAFaultInAHandler(String fault) {
        Bench timed = new Bench(2, NetworkKind.FIFO, Timing.SIMULATED);
        timed.boot();
        timed.world.port().send(new ToyMessage(timed.at("n1"), timed.at("n2"), "a", message -> {
            if (fault.startsWith("throw")) {
                assertThrows(InjectedException.class, timed.world.port()::enters);
            }
            timed.node("n2").disk().write("one");
        }));
        assertTrue(timed.follow("at 0s " + fault));
        assertEquals(timed.world.nowNanos(), timed.world.cluster().lastFaultNanos());
    }
}
