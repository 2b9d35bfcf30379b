package dev.heddle.harness.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyTimer;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimersTest {
    private static final long START = World.EPOCH_NANOS;

    private static Bench bench(Timing timing) {
        Bench bench = new Bench(2, NetworkKind.FIFO, timing);
        bench.boot();
        return bench;
    }

    @Test
    void anyTimerMayFireAtAnyMomentAndTimeNeverGoesBack() {
        Bench bench = bench(Timing.ASYNCHRONOUS);
        ToyTimer late = bench.arm("n1", "late", START + 500);
        ToyTimer early = bench.arm("n2", "early", START + 100);
        assertEquals(2, bench.world.timerCount());
        bench.apply(late);
        assertEquals(START + 500, bench.world.nowNanos());
        bench.apply(early);
        assertEquals(START + 500, bench.world.nowNanos());
        assertEquals(List.of("n1 late", "n2 early"), bench.log);
    }

    @Test
    void aCancelledTimerIsGone() {
        Bench bench = bench(Timing.ASYNCHRONOUS);
        ToyTimer alarm = bench.arm("n1", "a", START);
        assertTrue(alarm.armed());
        assertTrue(bench.world.port().cancel(alarm));
        assertFalse(alarm.armed());
        assertFalse(bench.world.port().cancel(alarm));
        assertEquals(0, bench.world.timerCount());
    }

    @Test
    void aTimerThatFiredCannotBeCancelled() {
        Bench bench = bench(Timing.ASYNCHRONOUS);
        ToyTimer alarm = bench.arm("n1", "a", START);
        bench.apply(alarm);
        assertFalse(bench.world.port().cancel(alarm));
    }

    @Test
    void theMessageOfAnExpiredTimerWaitsBehindWhatWasSentBefore() {
        for (NetworkKind network : NetworkKind.values()) {
            Bench bench = Bench.up(2, network);
            bench.send("n2", "n1", "before");
            ToyTimer alarm = bench.arm("n1", "t", START + 100);
            ToyTimer other = bench.arm("n1", "other", START);
            assertTrue(bench.follow("expire n1 t #1"));
            assertEquals(START + 100, bench.world.nowNanos());
            assertFalse(bench.world.port().cancel(alarm));
            bench.send("n2", "n1", "after");
            bench.send("n1", "n1", "own");
            assertEquals(List.of("n2 -> n1 before"), bench.deliverable());
            assertFalse(other.mayFire());
            bench.deliverAll();
            assertFalse(bench.follow("fire n1 other #1"));
            assertFalse(bench.follow("expire n1 other #1"));
            assertTrue(bench.follow("fire n1 t #1"));
            bench.deliverAll();
            assertTrue(bench.follow("fire n1 other #1"));
            assertEquals(List.of("n2 -> n1 before", "n1 t", "n2 -> n1 after", "n1 -> n1 own", "n1 other"), bench.log);
        }
    }

    @Test
    void selfMessageArrivesBeforeATimerArmedLater() {
        Bench bench = bench(Timing.ASYNCHRONOUS);
        bench.send("n1", "n1", "own");
        ToyTimer alarm = bench.arm("n1", "t", START);
        bench.send("n1", "n1", "later");
        assertFalse(alarm.mayFire());
        assertEquals(null, Match.EARLIEST.find(alarm.toEvent(), bench.world));
        assertEquals(alarm, Match.EXACT.find(alarm.toEvent(), bench.world), "schedules of older versions replay");
        assertTrue(bench.follow("expire n1 t #1"));
        assertFalse(bench.follow("fire n1 t #1"));
        bench.deliverAll();
        assertTrue(bench.follow("fire n1 t #1"));
        assertEquals(List.of("n1 -> n1 own", "n1 -> n1 later", "n1 t"), bench.log);
    }

    @Test
    void aCrashEndsTheWaitForAnExpiredTimer() {
        Bench bench = bench(Timing.ASYNCHRONOUS);
        bench.arm("n1", "t", START);
        assertTrue(bench.follow("expire n1 t #1"));
        bench.crash("n1");
        bench.recover("n1");
        bench.send("n2", "n1", "hello");
        assertEquals(List.of("n2 -> n1 hello"), bench.deliverable());
    }

    @Test
    void aCrashRemovesTheTimersOfTheNodeAndItsChildren() {
        Bench bench = bench(Timing.ASYNCHRONOUS);
        ToyTimer own = bench.arm("n1", "a", START);
        bench.arm("n1/x", "b", START);
        ToyTimer others = bench.arm("n2", "c", START);
        bench.crash("n1");
        bench.arm("n1", "mute", START);
        assertEquals(List.of(others), bench.world.timersOf("n2"));
        assertEquals(1, bench.world.timerCount());
        assertFalse(own.armed());
    }

    @Test
    void timerSetStaysConsistentAfterRemovals() {
        Bench bench = bench(Timing.ASYNCHRONOUS);
        List<ToyTimer> alarms = new java.util.ArrayList<>();
        for (int i = 0; i < 100; i++) {
            alarms.add(bench.arm("n1", "t" + i, START + i));
        }
        for (int i = 0; i < 100; i += 3) {
            bench.world.port().cancel(alarms.get(i));
        }
        java.util.Set<Timer> left = new java.util.HashSet<>(bench.world.timersOf("n1"));
        for (int i = 0; i < 100; i++) {
            assertEquals(i % 3 != 0, left.contains(alarms.get(i)), "t" + i);
        }
    }
}
