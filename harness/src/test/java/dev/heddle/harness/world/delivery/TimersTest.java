package dev.heddle.harness.world.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.ToyTimer;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
    void aDeadlineThatOverflowsIsTheEndOfSimulatedTime() {
        assertTrue(bench(Timing.ASYNCHRONOUS).arm("n1", "late", Long.MIN_VALUE).deadlineNanos() > START);
    }

    @Test
    void aCrashRemovesTheTimersOfTheNodeAndItsChildren() {
        Bench bench = bench(Timing.ASYNCHRONOUS);
        ToyTimer own = bench.arm("n1", "a", START);
        bench.arm("n1/x", "b", START);
        ToyTimer others = bench.arm("n2", "c", START);
        bench.crash("n1");
        bench.arm("n1", "mute", START);
        assertEquals(List.of(others), timersOf(bench, "n2"));
        assertEquals(1, bench.world.timerCount());
        assertFalse(own.armed());
    }

    @Test
    void timerSetStaysConsistentAfterRemovals() {
        Bench bench = bench(Timing.ASYNCHRONOUS);
        List<ToyTimer> alarms = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            alarms.add(bench.arm("n1", "t" + i, START + i));
        }
        for (int i = 0; i < 100; i += 3) {
            bench.world.port().cancel(alarms.get(i));
        }
        Set<Pending> left = new HashSet<>(timersOf(bench, "n1"));
        for (int i = 0; i < 100; i++) {
            assertEquals(i % 3 != 0, left.contains(alarms.get(i)), "t" + i);
        }
    }

    private static List<Timer> timersOf(Bench bench, String owner) {
        return bench.world.armed().stream().filter(timer -> timer.receiver().name().equals(owner)).toList();
    }
}
