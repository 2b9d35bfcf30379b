package dev.heddle.jvm.spin;

/**
 * The detector of idle loops in one thread. An iteration that changes neither a local variable nor the heap repeats
 * until another thread or the clock changes what it reads, so the iterations until then can be skipped.
 *
 * <p>Only loops that keep no state in local variables report their iterations. Now and then, a <i>probe</i> traces the
 * thread's side effects. The first side effect ends the probe; a probe that lasts has found an idle loop.
 */
public final class IdleDetector {
    /** The length of a probe. It allows for iterations of nested loops that began before the probe. */
    private static final int PROBE_ITERATIONS = 4;
    /** The maximum number of iterations between probes. The interval doubles until it reaches this limit. */
    private static final int MAX_PROBE_INTERVAL = 256;

    private int interval = PROBE_ITERATIONS;
    private int iterations;
    private boolean probing;
    private boolean polled;
    private boolean polledInCall;
    private boolean readsClock;
    private boolean stale;
    private long idleNanos;

    public void reset() {
        interval = PROBE_ITERATIONS;
        iterations = 0;
        probing = false;
        idleNanos = 0;
    }

    /** Records an iteration, and begins a probe if one is due. */
    public void recordIteration() {
        iterations++;
        if (!probing && iterations >= interval) {
            probing = true;
            resumeAfter(0);
        }
    }

    public boolean isIdle() {
        // A loop that reads only non-volatile fields may never see a write, so it is treated as a livelock.
        return probing && polled && iterations >= PROBE_ITERATIONS;
    }

    /** Resumes idle detection after a pause. */
    public void resumeAfter(long nanos) {
        idleNanos += nanos;
        iterations = 0;
        polled = false;
        readsClock = false;
        stale = false;
    }

    /** Records a side effect, which shows that the loop is not idle. */
    public void recordSideEffect() {
        if (probing) {
            int next = idleNanos > 0 ? PROBE_ITERATIONS : Math.min(2 * interval, MAX_PROBE_INTERVAL);
            reset();
            interval = next;
        }
    }

    /** Records the start of a loop. It may have a new deadline, for which the current pauses would be too long. */
    public void recordLoopEntry() {
        if (readsClock) {
            recordSideEffect();
        }
    }

    public void recordPoll() {
        polled = true;
        polledInCall = true;
    }

    /**
     * Records the start or the end of an interface call. The callee may be JDK code, whose side effects are not traced,
     * so the call counts as a side effect unless the callee is seen to poll.
     */
    public void recordIndirectCall(boolean returned) {
        if (returned && !polledInCall) {
            recordSideEffect();
        }
        if (!returned) {
            polledInCall = false;
        }
    }

    public void recordClockRead() {
        readsClock = true;
    }

    /** Records that another thread may have changed what the loop has read. */
    public void invalidate() {
        stale = true;
    }

    public boolean isProbing() {
        return probing;
    }

    public boolean readsClock() {
        return readsClock;
    }

    public boolean isStale() {
        return stale;
    }

    /** Returns the total length of the pauses since the last side effect. */
    public long idleNanos() {
        return idleNanos;
    }
}
