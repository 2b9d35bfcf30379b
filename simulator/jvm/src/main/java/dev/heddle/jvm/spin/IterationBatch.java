package dev.heddle.jvm.spin;

import dev.heddle.harness.world.World;
import dev.heddle.harness.world.thread.LoopThrottle;
import java.util.function.Supplier;

/**
 * The iterations of a slow loop while all other threads of a test wait. They run in one step, which is followed by one
 * long pause. If the loop only polls, the execution therefore has the same steps when a {@link LoopThrottle} omits
 * the batch.
 */
public final class IterationBatch {
    /** The number of ordinary pauses before a batch, so that the loop can react to the last event. */
    private static final int QUIET_PAUSES = 3;
    /** The time between the long pause and the next event. It exceeds a timer's slack. */
    private static final long MARGIN_NANOS = 1_500_000;
    private static final long MAX_NANOS = 100_000_000;

    private final Supplier<String> location;
    /** The world of the running batch, or null if there is no batch. */
    private World world;
    private String start;
    private long workNanos;
    private int quietPauses;

    /** @param location returns the calling thread's source location */
    public IterationBatch(Supplier<String> location) {
        this.location = location;
    }

    /** Called when a pause is due. Returns true if a batch begins instead. */
    public boolean tryBegin(World current) {
        boolean isAloneInTest = current.deviations().areEnabled() && !current.model().hasWorkSoon();
        quietPauses = isAloneInTest ? quietPauses + 1 : 0;
        if (quietPauses > QUIET_PAUSES) {
            world = current;
            start = location.get();
            workNanos = 0;
        }
        return isRunning();
    }

    public boolean isRunning() {
        return world != null;
    }

    /** Adds the cost of an iteration, and returns true if the batch is complete. */
    public boolean add(long nanos) {
        assert isRunning() : "an iteration needs a running batch";
        workNanos += nanos;
        if (world.model().hasWorkSoon()) {
            cancel();
            return false;
        }
        // With nested loops, the batch should end in the loop in which it began.
        long excessNanos = workNanos - pauseNanos();
        return excessNanos >= 0 && (excessNanos >= MARGIN_NANOS || location.get().equals(start));
    }

    /** Ends the batch, and returns the length of its pause. */
    public long end() {
        assert isRunning() : "only a running batch can end";
        long nanos = pauseNanos();
        world = null;
        return nanos;
    }

    /** Called if the loop has ended, has woken a thread, or depends on the clock. Unfinished batches take no time. */
    public void cancel() {
        if (isRunning()) {
            world.deviations().throttle().recordProgress();
            world = null;
        }
        quietPauses = 0;
    }

    private long pauseNanos() {
        return world.time().nanosUntilWork(MAX_NANOS) - MARGIN_NANOS;
    }
}
