package dev.heddle.harness.world.disk;

import java.util.ArrayList;
import java.util.List;

/** The period in which a slow disk completes no sync. It belongs to the disk, and so outlasts a crash. */
public final class SyncDelay {
    private final List<Runnable> waiters = new ArrayList<>();
    private long endNanos;

    /** Returns the simulated time at which syncs complete again, which may be in the past. */
    public long endNanos() {
        return endNanos;
    }

    /** Returns true if a sync has to wait at the current time, which the caller passes. */
    public boolean isActive(long nowNanos) {
        return nowNanos < endNanos;
    }

    /** Delays all syncs until the given time at least. */
    public void extendTo(long nanos) {
        endNanos = Math.max(endNanos, nanos);
    }

    /** Registers the action that wakes a waiting sync if the delay {@linkplain #endEarly ends early}. */
    public void addWaiter(Runnable wake) {
        waiters.add(wake);
    }

    public void removeWaiter(Runnable wake) {
        waiters.remove(wake);
    }

    /** Ends the delay now, and wakes the syncs that wait. */
    public void endEarly() {
        endNanos = 0;
        List.copyOf(waiters).forEach(Runnable::run);
    }

    void wipe() {
        endNanos = 0;
        waiters.clear();
    }
}
