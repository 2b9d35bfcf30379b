package dev.heddle.system.testing;

import dev.heddle.harness.world.delivery.History;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.delivery.Timer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The time after the last test in which the remaining threads may finish. Its work is limited too, because a thread may
 * poll forever. A search uses a short period, and confirms a blocked thread in a replay with an extended one.
 */
final class GracePeriod {
    private static final long NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int STEPS = 2_000;
    private static final int EXTENSION = 30;

    /** The cost of a timer firing, in steps. */
    private static final int STEPS_PER_TIMER = 10;

    /** The cost of a busy loop's pause, which stands for thousands of iterations. */
    private static final int STEPS_PER_SPIN = 200;

    private final SimulatedTime time;
    private final History history;
    private final Supplier<List<Timer>> armedTimers;
    private final boolean extended;
    private final long startNanos;
    private final long endNanos;
    private int stepsLeft;

    GracePeriod(SimulatedTime time, History history, Supplier<List<Timer>> armedTimers, boolean extended) {
        this.time = time;
        this.history = history;
        this.armedTimers = armedTimers;
        this.extended = extended;
        startNanos = time.nowNanos();
        endNanos = startNanos + NANOS * (extended ? EXTENSION : 1);
        stepsLeft = STEPS * (extended ? EXTENSION : 1);
    }

    /** Deducts the last step from the budget. */
    void chargeLastStep() {
        if (history.current() instanceof Timer timer) {
            stepsLeft -= timer.isInternal() ? STEPS_PER_SPIN : STEPS_PER_TIMER;
        } else {
            stepsLeft--;
        }
    }

    boolean allowsAnotherStep() {
        return stepsLeft > 0 && time.nextNanos() <= endNanos;
    }

    /** Returns true if polling exhausted the extended budget long before a timer could unblock a thread. */
    boolean isInconclusive() {
        long soonNanos = time.nowNanos() + (time.nowNanos() - startNanos);
        return extended && stepsLeft <= 0 && armedTimers.get().stream()
                .anyMatch(timer -> timer.deadlineNanos() > soonNanos && timer.deadlineNanos() <= endNanos);
    }
}
