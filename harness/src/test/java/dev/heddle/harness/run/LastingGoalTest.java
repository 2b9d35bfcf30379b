package dev.heddle.harness.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.invariant.Goal;
import dev.heddle.harness.invariant.ReadValue;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.toy.Bench;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.ToyTarget;
import dev.heddle.harness.toy.ToyTimer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the deadline of an {@code eventually} property starts, and which timers run before it is judged. */
class LastingGoalTest {
    private static final int DEADLINE_MILLIS = 600_000;

    private final Bench bench = new Bench(1, NetworkKind.FIFO, Timing.SIMULATED);
    private int balance;
    private int ticks;
    private boolean gaveUp;

    private final class NotOverdrawn implements Goal {
        @Override
        public boolean isAwaited() {
            return balance < 0;
        }

        @Override
        public void giveUp(String clause) {
            gaveUp = true;
        }

        @Override
        public boolean mustLast() {
            return true;
        }

        @Override
        public Map<ReadValue, String> readings() {
            return Collections.singletonMap(null, String.valueOf(balance));
        }
    }

    @BeforeEach
    void boot() {
        bench.boot();
    }

    private ToyTimer after(long millis, Runnable work) {
        long dueNanos = bench.world.nowNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        ToyTimer timer = new ToyTimer(bench.at("n1"), dueNanos, "work", work);
        bench.world.port().arm(timer);
        return timer;
    }

    private void every(long millis, Runnable work) {
        after(millis, () -> {
            work.run();
            every(millis, work);
        });
    }

    private boolean holdsInTheEnd() {
        assertTrue(isDecided());
        return balance >= 0;
    }

    private boolean isDecided() {
        RecoveryPhaseStrategy recovery =
                new RecoveryPhaseStrategy(ToyTarget.of(1, Bug.NONE).workload(), List.of(new NotOverdrawn()),
                        Optional::empty);
        for (Action next = new BeginRecovery(DEADLINE_MILLIS); next != null; next = recovery.choose(bench.world)) {
            bench.apply(next);
        }
        return recovery.completed() && !gaveUp;
    }

    @ParameterizedTest
    @CsvSource({"590000, false", "610000, true"})
    void aTimerRunsIfItIsDueByTheDeadline(int millis, boolean holds) {
        every(50, () -> ticks++);
        after(millis, () -> balance--);
        assertEquals(holds, holdsInTheEnd());
    }

    @Test
    void idlePeriodicTimersStopEarly() {
        every(10, () -> ticks++);
        assertTrue(holdsInTheEnd());
        assertTrue(ticks < 4_000, "ticks: " + ticks);
        assertTrue(bench.world.port().takeRemarks().contains(LastingGoal.CUT_SHORT));
    }

    @Test
    void periodicTimersGoOnWhileTheyChangeSomething() {
        balance = 10_000;
        every(50, () -> balance--);
        assertFalse(holdsInTheEnd());
    }

    @Test
    void aTaskThatWaitsInAnExecutorCountsAsATimer() {
        every(10, () -> ticks++);
        bench.world.port().delayedTask(bench.node("n1"), TimeUnit.MINUTES.toNanos(2), () -> true);
        assertTrue(holdsInTheEnd());
        assertTrue(ticks >= 12_000, "ticks: " + ticks);
    }

    @Test
    void workThatIsUnderWayAtTheDeadlineMaySettle() {
        after(DEADLINE_MILLIS - 1_000, () -> {
            balance--;
            after(3_000, () -> balance++);
        });
        assertTrue(holdsInTheEnd());
    }

    @Test
    void theDeadlineStartsAfterTheLastEffectOfAFault() {
        balance = -1;
        ToyTimer restart = after(60_000, () -> after(DEADLINE_MILLIS - 1_000, () -> balance++));
        bench.world.port().marks().addAftereffect(restart::armed);
        assertTrue(holdsInTheEnd());
    }

    @Test
    void aTimerAfterTheDeadlineDoesNotRepairOldDamage() {
        after(1_000, () -> balance--);
        after(DEADLINE_MILLIS + 10_000, () -> balance++);
        assertFalse(holdsInTheEnd());
    }

    @Test
    void aGoalThatStillChangesAtTheDeliveryLimitIsUndecided() {
        balance = 1_000_000;
        for (int i = 0; i < 5; i++) {
            every(1, () -> balance--);
        }
        assertFalse(isDecided());
    }

    @ParameterizedTest
    @CsvSource({"1000, false", "10000, true"})
    void aGoalThatHoldsOnlyForMomentsIsUndecided(int heldMillis, boolean decided) {
        balance = -1;
        after(5_000, () -> every(20_000, () -> {
            balance++;
            after(heldMillis, () -> balance--);
        }));
        assertEquals(decided, isDecided());
    }

    @Test
    void onlyTheLastRoundRunsIdleTimersSeveralTimes() {
        every(10, () -> ticks++);
        every(30_000, () -> {});
        bench.world.operator().continueAfterRecovery();
        assertTrue(holdsInTheEnd());
        assertTrue(ticks >= 3_000 && ticks < 6_000, "ticks: " + ticks);
    }
}
