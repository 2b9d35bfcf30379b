package dev.heddle.jvm;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.world.World;
import dev.heddle.jvm.spin.CaughtExceptions;
import dev.heddle.jvm.spin.IdleDetector;
import dev.heddle.jvm.spin.IterationBatch;
import dev.heddle.jvm.spin.LoopSampler;
import dev.heddle.jvm.spin.ReactionDetector;
import dev.heddle.jvm.spin.Tracing;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The busy-wait detector. It charges a thread simulated time for loop iterations, so that a loop which waits for the
 * clock or for another thread eventually terminates. The charges are at most ten times what the operations take on a
 * real machine, apart from the first pauses of {@link #giveWay}.
 *
 * <p>An {@linkplain IdleDetector idle loop} is fast-forwarded instead. It pauses until another thread of its process
 * has run, or for a fraction of its wait so far if it reads a clock.
 */
final class Spinning {
    /** The cost of an operation that may be polling for a change, and the cost of reading a clock. */
    static final int POLL_NANOS = 50;
    private static final int CLOCK_NANOS = 200;
    /** The costs of {@link Thread#onSpinWait} and of {@link Thread#yield}. */
    static final int SPIN_NANOS = 400;
    static final int YIELD_NANOS = 5_000;
    /** The cost of {@link Thread#start}. */
    private static final int START_NANOS = 1_000;
    /**
     * The costs of the slow operations, which capture a stack trace. Only loops without a local counter pay them. These
     * are the real costs, because such a loop may still be finite, and have a deadline.
     */
    private static final int EXCEPTION_NANOS = 2_000;
    private static final int MOCK_NANOS = 10_000;
    /** The simulated cost of a loop iteration in a thread leaked by an earlier test. */
    private static final int LEFTOVER_NANOS = 5;

    /** The accumulated cost at which a thread first pauses, and the pause length for a thread that yields. */
    private static final long FIRST_PAUSE_NANOS = 500_000;
    static final long GIVE_WAY_NANOS = 100_000;

    /** The shortest pause for threads that hand work to each other. */
    private static final long HANDOFF_NANOS = 1_000;
    /** If no work arrives during a handoff pause, the next pause is longer by 1/N, where N is this number. */
    private static final int HANDOFF_GROWTH = 16;
    /** The ratio of the time waited so far to the next pause. Pauses keep growing, so a long wait needs few steps. */
    private static final int PRECISION = 100;
    private static final long LONGEST_PAUSE_NANOS = 100_000_000;
    /**
     * The most work between two pauses of a leftover thread. After a second, such a thread gets less and less of
     * its processor, down to a tenth.
     */
    private static final long THROTTLED_NANOS = LONGEST_PAUSE_NANOS / 10;

    /**
     * The simulated time that a loop in a handler or task may take, as a multiple of its CPU time limit. An application
     * thread may poll forever.
     */
    private static final int LIMIT_FACTOR = 6;
    /** The number of empty non-blocking selects after which a thread counts as waiting. */
    private static final int MAX_EMPTY_SELECTS = 10;
    final IdleDetector idle = new IdleDetector();
    final LoopSampler sampler = new LoopSampler();
    private final SimulatedThread thread;
    private final CaughtExceptions exceptions = new CaughtExceptions();
    private final Tracing tracing = new Tracing();
    private final ReactionDetector reactions = new ReactionDetector();
    private final IterationBatch batch = new IterationBatch(() -> SimulatedJvm.outside(Frames::innermostCalls));

    /** The cost accumulated since the last pause, and the threshold at which the next pause is due. */
    private long owedNanos;
    private long dueNanos = FIRST_PAUSE_NANOS;

    private long pausedNanos;

    /** The time spent paused since this thread last made progress in a handoff with another spinning thread. */
    private long waitedNanos;

    private long lastPauseNanos;
    /** The length of the pauses while the thread takes turns with another, or else 0. */
    private long handoffNanos;
    private int emptySelects;
    /** The cost of the slow operations in the current iteration. */
    private long slowNanos;
    private boolean pausing;
    /** True during the pause of an idle loop. */
    private boolean idling;

    Spinning(SimulatedThread thread) {
        this.thread = thread;
    }

    /** Returns the calling thread's busy-wait detector, or null if the thread cannot pause. */
    static Spinning current() {
        SimulatedThread thread = SimulatedThread.current();
        return thread != null && thread.spinning.canPause() ? thread.spinning : null;
    }

    private void reset() {
        owedNanos = 0;
        dueNanos = FIRST_PAUSE_NANOS;
        sampler.reset();
        emptySelects = 0;
        exceptions.reset();
        slowNanos = 0;
        idle.reset();
        pausedNanos = 0;
        waitedNanos = 0;
        lastPauseNanos = 0;
        handoffNanos = 0;
        reactions.reset();
        batch.cancel();
    }

    boolean isPausing() {
        return pausing;
    }

    /** Called before the thread starts or resumes. */
    void beginRunning() {
        thread.process.probing.remove(this);
        World world = thread.process.jvm.world;
        // In a test, a long loop needs no preemption points until another thread is able to run.
        if (!pausing || !world.deviations().areEnabled() || world.model().hasWorkSoon()) {
            sampler.forgetVisits();
        }
        thread.membership.run();
        updateTracing();
    }

    /** Called when the thread is suspended or has ended. Lets the idle threads of its process see its changes. */
    void endRunning() {
        tracing.request(false);
        boolean staysInLoop = pausing || thread.state == SimulatedThread.State.PREEMPTED;
        List<Spinning> probing = thread.process.probing;
        if (!probing.isEmpty() && !(staysInLoop && idle.idleNanos() > 0) && thread.process.isAlive()) {
            for (Spinning other : probing) {
                other.idle.invalidate();
                if (other.idling) {
                    other.thread.wakeWithin(other.reactionNanos());
                }
            }
            probing.clear();
        }
        if (!staysInLoop) {
            reset();
        } else if (idle.isProbing()) {
            probing.add(this);
        }
    }

    private void updateTracing() {
        tracing.request(idle.isProbing() || thread.membership.isLeftover());
    }

    void enterLoop() {
        idle.recordLoopEntry();
    }

    private void change() {
        idle.recordSideEffect();
        updateTracing();
    }

    void attempted(boolean succeeded) {
        if (succeeded) {
            change();
        } else {
            idle.recordPoll();
        }
    }

    /** Records an iteration of a loop that keeps no state in local variables. */
    void iterate() {
        if (!idle.iterate()) {
            payForSlowOperations();
        } else if (mayPause()) {
            long start = thread.process.jvm.port.nowNanos();
            owedNanos = 0;
            idling = true;
            sleep(idlePauseNanos());
            idle.resumeAfter(Math.max(1, thread.process.jvm.port.nowNanos() - start));
        } else {
            idle.recordSideEffect();
        }
        updateTracing();
    }

    /** Returns the pause of an idle loop. It is finite, because not every change comes from a thread. */
    private long idlePauseNanos() {
        long nanos = idle.readsClock()
                ? Math.max(YIELD_NANOS, idle.idleNanos() / PRECISION)
                : Math.max(FIRST_PAUSE_NANOS, idle.idleNanos());
        return Math.min(nanos, idle.isStale() ? reactionNanos() : LONGEST_PAUSE_NANOS);
    }

    /** Returns the delay before an idle loop notices a change. The delay grows over time, to limit wake-ups. */
    private long reactionNanos() {
        return Math.max(HANDOFF_NANOS, Math.min(GIVE_WAY_NANOS, idle.idleNanos() / PRECISION));
    }

    /** Records a loop iteration. Threads leaked by earlier tests are charged, so they cannot starve this test. */
    void repeat() {
        if (thread.membership.isLeftover()) {
            spend(LEFTOVER_NANOS);
            payForSlowOperations();
        }
    }

    static void countException(Throwable thrown) {
        Spinning own = current();
        if (own != null && own.exceptions.charge(thrown)) {
            own.slowNanos += EXCEPTION_NANOS;
        }
    }

    static void countMockCall() {
        Spinning own = current();
        if (own != null) {
            own.change();
            own.slowNanos += MOCK_NANOS;
        }
    }

    /** Charges accumulated costs between iterations, when the thread is less likely to hold a lock. */
    private void payForSlowOperations() {
        if (slowNanos == 0) {
            return;
        }
        long nanos = slowNanos;
        slowNanos = 0;
        if (!sampler.isRepeating()) {
            spend(nanos);
        } else if (batch.isRunning()) {
            owedNanos = 0;
            if (batch.add(nanos)) {
                endBatch();
            }
        } else if ((owedNanos += nanos) >= dueNanos || owedNanos >= FIRST_PAUSE_NANOS && trySkip()) {
            owedNanos = 0;
            pauseOrBeginBatch();
        }
    }

    private void pauseOrBeginBatch() {
        // An idle loop is not due soon, but may be waiting for one of the next iterations.
        if (thread.membership.isLeftover() || !thread.process.probing.isEmpty()
                || !batch.tryBegin(thread.process.jvm.world)) {
            pause(FIRST_PAUSE_NANOS);
            return;
        }
        sampler.exhaustVisits();
        if (trySkip()) {
            endBatch();
        }
    }

    private boolean trySkip() {
        return !thread.membership.isLeftover()
                && thread.process.jvm.world.deviations().throttle().trySkip(pausedNanos, batch.isRunning());
    }

    private void endBatch() {
        long nanos = batch.end();
        if (mayPause()) {
            pausedNanos += nanos;
            sleep(nanos);
        }
    }

    void countClockRead() {
        if (canPause()) {
            idle.recordClockRead();
            batch.cancel();
            spend(CLOCK_NANOS);
        }
    }

    /** Records that the thread passes a source location in a loop. Only the lowest six bits of its number count. */
    void pass(int location) {
        reactions.pass(location, 2 * owedNanos >= lastPauseNanos);
    }

    /** Adds the simulated cost of an operation to the thread's running time. */
    void spend(long nanos) {
        if (!canPause()) {
            return;
        }
        idle.recordPoll();
        if ((owedNanos += nanos) >= dueNanos) {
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
        } else if (handoffNanos > 0 || idle.idleNanos() > 0) {
            spend(POLL_NANOS);
        } else if (pausedNanos < PRECISION * GIVE_WAY_NANOS || (owedNanos += nanos) >= nextPause(GIVE_WAY_NANOS)) {
            if (!thread.process.jvm.isPreempted()) {
                change();
            }
            owedNanos = 0;
            pause(GIVE_WAY_NANOS);
        }
    }

    /** Charges the cost of {@link Thread#start}. Any pause is deferred, because the caller holds a JDK lock. */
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
        if (reactions.pause() && thread.process.jvm.suspended.stream()
                .anyMatch(other -> other.process == thread.process && other.spinning.pausing)) {
            waitedNanos = 0;
            handoffNanos = Math.max(HANDOFF_NANOS, Math.min(FIRST_PAUSE_NANOS, lastPauseNanos) / 2);
        } else {
            handoffNanos = handoffNanos < FIRST_PAUSE_NANOS ? handoffNanos + handoffNanos / HANDOFF_GROWTH : 0;
        }
    }

    private boolean canPause() {
        return thread.carrier.initialization == null && thread.process.node() != null;
    }

    private boolean isInLoop() {
        return sampler.isExhausted()
                || thread.carrier.outside(() -> sampler.sample(Frames.ofApplication(Thread.currentThread())));
    }

    private long nextPause(long shortestNanos) {
        return handoffNanos > 0
                ? handoffNanos
                : Math.max(shortestNanos, Math.min(LONGEST_PAUSE_NANOS, waitedNanos / PRECISION));
    }

    /** Returns true if the thread can pause here. Throws if a handler or task has been in its loop for too long. */
    private boolean mayPause() {
        long limitNanos = LIMIT_FACTOR * Watchdog.stepLimitNanos();
        if (thread.pool != null && pausedNanos + idle.idleNanos() >= limitNanos
                && !thread.membership.isLeftover()) {
            throw thread.refuse(
                    "has been running in a loop for " + TimeUnit.NANOSECONDS.toSeconds(limitNanos)
                            + " s of simulated time",
                    "exit the loop, or make it sleep or block on a lock or queue; if it is just slow, start"
                            + " the JVM with -D" + Watchdog.PROPERTY + "=60s",
                    true);
        }
        return Frames.canPause(thread);
    }

    private void pause(long shortestNanos) {
        if (mayPause()) {
            adaptToHandoffs();
            long nanos = nextPause(shortestNanos);
            lastPauseNanos = nanos;
            pausedNanos += nanos;
            waitedNanos += nanos;
            dueNanos = nextPause(FIRST_PAUSE_NANOS);
            if (thread.membership.isLeftover()) {
                dueNanos = Math.min(dueNanos, THROTTLED_NANOS);
            }
            sleep(nanos);
        }
    }

    private void sleep(long nanos) {
        if (batch.isRunning()) {
            batch.cancel();
        }
        pausing = true;
        try {
            thread.await(SimulatedThread.State.SLEEPING, nanos);
        } finally {
            pausing = false;
            idling = false;
        }
    }
}
