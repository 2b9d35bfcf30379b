package dev.heddle.jvm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Lets time pass for a thread that waits in a loop. Code takes no virtual time, so such a thread would otherwise keep
 * the clock and all other threads from going on.
 */
final class Spinning {
    /** The number of polls after which the thread pauses. */
    private static final int POLLS_PER_PAUSE = 10_000;
    private static final int VISITS_IN_LOOP = 5;
    /**
     * A reading of the clock counts as this many polls. It counts as more in a loop that has paused several times,
     * because such a loop probably waits for a deadline, and would otherwise need a million rounds for 100 ms.
     */
    private static final int CLOCK = 10;
    private static final int CLOCK_IN_LONG_LOOP = 500;
    private static final int LONG_LOOP_PAUSES = 3;
    /** A call of {@code yield} counts as this many polls, so each call pauses the thread. */
    static final int YIELD = POLLS_PER_PAUSE;
    /** A pause lasts the time waited so far divided by this number, so a long wait needs few steps. */
    private static final int PRECISION = 100;
    private static final long SHORT_NANOS = 100_000;
    private static final long LONGEST_NANOS = 100_000_000;

    /**
     * The virtual time after which the loop of a handler or task counts as endless. A thread of the application may
     * poll forever.
     */
    private static final long ENDLESS_SECONDS = 60;

    private final SimulatedThread thread;
    /** The number of times that each stack was seen when a pause was due. */
    private final Map<List<String>, Integer> places = new HashMap<>();
    private int polls;
    private int pauses;
    private long pausedNanos;
    private boolean pausing;
    /** The thread's number of suspensions after its last pause. */
    private int suspensions;

    Spinning(SimulatedThread thread) {
        this.thread = thread;
    }

    void reset() {
        polls = 0;
        pauses = 0;
        places.clear();
        pausedNanos = 0;
        suspensions = thread.suspensions;
    }

    boolean isPausing() {
        return pausing;
    }

    /** Counts operations by which the thread may be looking for a change. */
    void poll(int count) {
        if (thread.carrier.initialization != null || thread.process.node() == null) {
            return;
        }
        if (suspensions != thread.suspensions) {
            // The thread has waited for another reason since its last pause, so it is not spinning.
            reset();
        }
        polls += count;
        if (polls >= POLLS_PER_PAUSE) {
            polls = 0;
            if (count == YIELD || isInLoop()) {
                pause();
            }
        }
    }

    /**
     * Returns true if the thread has had the same stack several times when a pause was due. Long work without a loop,
     * such as the start of Spring, must not pause, because its number of polls depends on what the JDK has cached.
     */
    private boolean isInLoop() {
        return SimulatedJvm.outside(() -> places.merge(Frames.ofApplication(Thread.currentThread()), 1, Integer::sum))
                >= VISITS_IN_LOOP;
    }

    void readsClock() {
        poll(pauses < LONG_LOOP_PAUSES || suspensions != thread.suspensions ? CLOCK : CLOCK_IN_LONG_LOOP);
    }

    private void pause() {
        if (thread.pool != null && TimeUnit.NANOSECONDS.toSeconds(pausedNanos) >= ENDLESS_SECONDS) {
            throw thread.refuse("has been running in a loop for " + ENDLESS_SECONDS + " s of virtual time",
                    "end the loop, or let it wait with a sleep, a lock or a queue", true);
        } else if (Frames.canBePreempted(thread)) {
            long pauseNanos = Math.max(SHORT_NANOS, Math.min(LONGEST_NANOS, pausedNanos / PRECISION));
            pauses++;
            pausedNanos += pauseNanos;
            pausing = true;
            try {
                thread.await(SimulatedThread.State.SLEEPING, pauseNanos);
            } finally {
                pausing = false;
            }
            suspensions = thread.suspensions;
        }
    }
}
