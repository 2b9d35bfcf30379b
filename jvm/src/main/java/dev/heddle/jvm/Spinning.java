package dev.heddle.jvm;

import dev.heddle.harness.fuzz.Watchdog;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The busy-wait detector. It charges a thread simulated time for loop iterations, so that a loop which waits
 * for the clock or for another thread eventually terminates. The charges are at most ten times what the operations take
 * on a real machine, apart from the first pauses of {@link #giveWay}.
 */
final class Spinning {
    /** The cost of an operation that may be polling for a change, and the cost of reading a clock. */
    static final int POLL_NANOS = 50;
    static final int CLOCK_NANOS = 200;
    /** The costs of {@link Thread#onSpinWait} and of {@link Thread#yield}. */
    static final int SPIN_NANOS = 400;
    static final int YIELD_NANOS = 5_000;
    /** The cost of {@link Thread#start}. */
    private static final int START_NANOS = 1_000;

    /** The accumulated cost at which a thread first pauses, and the pause length for a thread that yields. */
    private static final long FIRST_PAUSE_NANOS = 500_000;
    private static final long GIVE_WAY_NANOS = 100_000;

    /** The shortest pause for threads that hand work to each other. */
    private static final long HANDOFF_NANOS = 1_000;
    /** If no work arrives during a handoff pause, the next pause is longer by 1/N, where N is this number. */
    private static final int HANDOFF_GROWTH = 16;
    /** A loop that passes more source locations than this counts as working rather than waiting. */
    private static final int LONGEST_WAITING_LOOP = 10;
    /** The number of source locations recorded right after a pause, to detect whether the loop reacted to a change. */
    private static final int REACTION = 32;
    /** The ratio of the time waited so far to the next pause. Pauses keep growing, so a long wait needs few steps. */
    private static final int PRECISION = 100;
    private static final long LONGEST_PAUSE_NANOS = 100_000_000;

    /**
     * The simulated time that a loop in a handler or task may take, as a multiple of its CPU time limit. An application
     * thread may poll forever.
     */
    private static final int LIMIT_FACTOR = 6;
    /** A thread is in a loop if this many samples in a row show stacks that were seen before. */
    private static final int REPEATS_IN_LOOP = 12;

    /** The number of samples after which any work counts as a loop, such as a recursive search with a deadline. */
    private static final int MAX_SAMPLES = 2_000;
    /** The number of empty non-blocking selects after which a thread counts as waiting. */
    private static final int MAX_EMPTY_SELECTS = 10;

    private final SimulatedThread thread;

    /** The stacks that were sampled when a pause was due. */
    private final Set<List<String>> stacks = new HashSet<>();
    private int samples;
    private int repeats;

    /** The cost accumulated since the last pause, and the threshold at which the next pause is due. */
    private long owedNanos;
    private long dueNanos = FIRST_PAUSE_NANOS;

    private long pausedNanos;

    /** The part of {@link #pausedNanos} since another spinning thread last let this thread advance. */
    private long waitedNanos;

    private long lastPauseNanos;
    /** The length of the pauses while the thread takes turns with another, or else 0. */
    private long handoffNanos;
    /**
     * The source locations that the thread passed before its last pause, just after that pause, and much later. Each is
     * a bit set.
     */
    private long placesBefore;
    private long placesAfter;
    private long placesLater;
    private int passed;
    private int emptySelects;
    private boolean pausing;

    /** The thread's suspension count after its last pause. */
    private int suspensions;

    Spinning(SimulatedThread thread) {
        this.thread = thread;
    }

    void reset() {
        owedNanos = 0;
        dueNanos = FIRST_PAUSE_NANOS;
        stacks.clear();
        emptySelects = 0;
        samples = 0;
        repeats = 0;
        pausedNanos = 0;
        waitedNanos = 0;
        lastPauseNanos = 0;
        handoffNanos = 0;
        placesAfter = 0;
        placesLater = 0;
        suspensions = thread.suspensions;
    }

    boolean isPausing() {
        return pausing;
    }

    /** Records that the thread passes a source location in a loop. Only the lowest six bits of its number count. */
    void pass(int location) {
        if (2 * owedNanos >= lastPauseNanos) {
            placesLater |= 1L << location;
        } else if (passed < REACTION) {
            passed++;
            placesAfter |= 1L << location;
        }
    }

    /** Charges the thread for an operation. */
    void spend(int nanos) {
        if (canPause() && (owedNanos += nanos) >= dueNanos) {
            owedNanos = 0;
            if (handoffNanos > 0 || isInLoop()) {
                pause(FIRST_PAUSE_NANOS);
            }
        }
    }

    /**
     * Charges a thread that calls {@code yield} or {@code onSpinWait}. Its first {@link #PRECISION} calls all pause, so
     * that other threads run immediately.
     */
    void giveWay(int nanos) {
        if (!canPause()) {
            return;
        } else if (handoffNanos > 0) {
            spend(POLL_NANOS);
        } else if (pausedNanos < PRECISION * GIVE_WAY_NANOS || (owedNanos += nanos) >= nextPause(GIVE_WAY_NANOS)) {
            owedNanos = 0;
            pause(GIVE_WAY_NANOS);
        }
    }

    /** Charges the thread for starting another. It holds a JDK lock at this point, so it pauses at its next poll. */
    void countThreadStart() {
        if (canPause()) {
            owedNanos += START_NANOS;
        }
    }

    /** Charges a thread whose non-blocking select found no ready socket. Such a loop waits for another thread. */
    void countEmptySelect() {
        if (canPause() && ++emptySelects > MAX_EMPTY_SELECTS) {
            giveWay(YIELD_NANOS);
        }
    }

    /** Shortens the pauses of threads that take turns, because each handoff takes one full pause. */
    private void adaptToHandoffs() {
        if (hasTakenTurn()) {
            waitedNanos = 0;
            handoffNanos = Math.max(HANDOFF_NANOS, Math.min(FIRST_PAUSE_NANOS, lastPauseNanos) / 2);
        } else {
            handoffNanos = handoffNanos < FIRST_PAUSE_NANOS ? handoffNanos + handoffNanos / HANDOFF_GROWTH : 0;
        }
        placesBefore = placesLater;
        placesAfter = 0;
        placesLater = 0;
        passed = 0;
    }

    /**
     * Returns true if the thread left its loop just after its pause and is waiting in a loop again, while another
     * thread is also spinning.
     */
    private boolean hasTakenTurn() {
        return placesLater != 0 && Long.bitCount(placesLater) <= LONGEST_WAITING_LOOP
                && (placesAfter & ~(placesBefore | placesLater)) != 0
                && thread.process.jvm.suspended.stream()
                        .anyMatch(other -> other.process == thread.process && other.spinning.pausing);
    }

    private boolean canPause() {
        if (suspensions != thread.suspensions) {
            // The thread has waited for another reason since its last pause, so it is not spinning.
            reset();
        }
        return thread.carrier.initialization == null && thread.process.node() != null;
    }

    /**
     * Samples the stack, and returns true if the thread has stopped reaching new locations. Other long-running work,
     * such as Spring's startup, must not pause, because its poll count depends on what the JDK has cached.
     */
    private boolean isInLoop() {
        if (samples == MAX_SAMPLES) {
            return true;
        }
        samples++;
        boolean isNew = thread.carrier.outside(() -> stacks.add(Frames.ofApplication(Thread.currentThread())));
        repeats = isNew ? 0 : repeats + 1;
        return repeats >= REPEATS_IN_LOOP;
    }

    private long nextPause(long shortestNanos) {
        return handoffNanos > 0
                ? handoffNanos
                : Math.max(shortestNanos, Math.min(LONGEST_PAUSE_NANOS, waitedNanos / PRECISION));
    }

    private void pause(long shortestNanos) {
        long limitNanos = LIMIT_FACTOR * Watchdog.stepLimitNanos();
        if (thread.pool != null && pausedNanos >= limitNanos) {
            throw thread.refuse(
                    "has been running in a loop for " + TimeUnit.NANOSECONDS.toSeconds(limitNanos)
                            + " s of simulated time",
                    "exit the loop, or make it sleep or block on a lock or queue; if it is just slow, start"
                            + " the JVM with -D" + Watchdog.PROPERTY + "=60s",
                    true);
        } else if (Frames.canBePreempted(thread)) {
            adaptToHandoffs();
            long nanos = nextPause(shortestNanos);
            lastPauseNanos = nanos;
            pausedNanos += nanos;
            waitedNanos += nanos;
            dueNanos = nextPause(FIRST_PAUSE_NANOS);
            pausing = true;
            try {
                thread.await(SimulatedThread.State.SLEEPING, nanos);
            } finally {
                pausing = false;
            }
            suspensions = thread.suspensions;
        }
    }
}
