package dev.heddle.system.testing;

import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Timer;
import java.util.concurrent.TimeUnit;

/**
 * The time after the last test in which the remaining threads may finish. Its work is limited too, because a thread may
 * poll forever. A search uses a short period, and confirms a blocked thread in a replay with an extended one.
 */
final class GracePeriod {
    private static final long NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int STEPS = 2_000;
    private static final int EXTENSION = 30;

    /** The cost, in steps, of a timer firing and of a busy loop's pause, which stands for thousands of iterations. */
    private static final int STEPS_PER_TIMER = 10;
    private static final int STEPS_PER_SPIN = 200;

    private final World world;
    private final boolean extended;
    private final long startNanos;
    private final long endNanos;
    private int stepsLeft;

    GracePeriod(World world, boolean extended) {
        this.world = world;
        this.extended = extended;
        startNanos = world.nowNanos();
        endNanos = startNanos + NANOS * (extended ? EXTENSION : 1);
        stepsLeft = STEPS * (extended ? EXTENSION : 1);
    }

    /** Deducts the last step from the budget, and returns true if the budget allows another step. */
    boolean advance() {
        if (world.history().current() instanceof Timer timer) {
            stepsLeft -= timer.isInternal() ? STEPS_PER_SPIN : STEPS_PER_TIMER;
        } else {
            stepsLeft--;
        }
        return stepsLeft > 0 && world.time().nextNanos() <= endNanos;
    }

    /** Returns true if polling exhausted the extended budget long before a timer could unblock a thread. */
    boolean isInconclusive() {
        long soonNanos = world.nowNanos() + (world.nowNanos() - startNanos);
        return extended && stepsLeft <= 0 && world.armed().stream()
                .anyMatch(timer -> timer.deadlineNanos() > soonNanos && timer.deadlineNanos() <= endNanos);
    }
}
