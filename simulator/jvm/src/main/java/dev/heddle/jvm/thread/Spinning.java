package dev.heddle.jvm.thread;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.ComputingCost;
import dev.heddle.jvm.spin.CaughtExceptions;
import dev.heddle.jvm.spin.IdleDetector;
import dev.heddle.jvm.spin.IterationBatch;
import dev.heddle.jvm.spin.LoopSampler;
import dev.heddle.jvm.spin.ReactionDetector;
import dev.heddle.jvm.spin.Tracing;
import dev.heddle.jvm.stack.Frames;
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
public final class Spinning {
    /** The cost of an operation that may be polling for a change. */
    public static final int POLL_NANOS = 50;
    /** The cost of one attempt of a mock's timed verification. */
    public static final long MOCK_POLL_NANOS = 100_000;
    /** The cost of reading a clock. */
    private static final int CLOCK_NANOS = 200;
    /** The cost of {@link Thread#onSpinWait}. */
    public static final int SPIN_NANOS = 400;
    /** The cost of {@link Thread#yield}. */
    public static final int YIELD_NANOS = 5_000;
    /** The cost of {@link Thread#start}. */
    private static final int START_NANOS = 1_000;
    /**
     * The cost of an exception. It is a slow operation, as it captures a stack trace. Only loops without a local
     * counter pay for those. They pay the real cost, because such a loop may still be finite, and have a deadline.
     */
    private static final int EXCEPTION_NANOS = 2_000;
    /** The cost of a call to a mock, which is the other slow operation. */
    private static final int MOCK_NANOS = 10_000;
    /** The simulated cost of a loop iteration in a thread leaked by an earlier test. */
    private static final int LEFTOVER_NANOS = 5;

    /** The accumulated cost at which a thread first pauses. The pause pays that cost, so it is just as long. */
    private static final long FIRST_PAUSE_NANOS = 500_000;
    /** The shortest pause of a thread that yields. */
    private static final long GIVE_WAY_NANOS = 100_000;
    /** The number of yields in a loop that each pause immediately. */
    private static final int IMMEDIATE_YIELDS = 100;
    /** The shortest pause of an idle loop that reads a clock. */
    private static final long CLOCK_PAUSE_NANOS = 5_000;
    /** The shortest delay before an idle loop notices a change. */
    private static final long SHORTEST_REACTION_NANOS = 1_000;
    /** The longest delay before an idle loop notices a change. */
    private static final long LONGEST_REACTION_NANOS = 100_000;

    /** The shortest pause for threads that hand work to each other. */
    private static final long HANDOFF_NANOS = 1_000;
    /** Each handoff pause during which no work arrives makes the next one longer by a sixteenth. */
    private static final int HANDOFF_GROWTH_DIVISOR = 16;
    /** The ratio of the time waited so far to the next pause. Pauses keep growing, so a long wait needs few steps. */
    private static final int WAIT_TO_PAUSE_RATIO = 100;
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
    /** The number of iterations that are reported together as {@link ComputingCost}. */
    private static final int ITERATIONS_PER_REPORT = 10_000;

    private final IdleDetector idle = new IdleDetector();
    private final LoopSampler sampler = new LoopSampler();
    private final SimulatedThread thread;
    private final CaughtExceptions exceptions = new CaughtExceptions();
    private final Tracing tracing = new Tracing();
    private final ReactionDetector reactions = new ReactionDetector();
    private final IterationBatch batch = new IterationBatch(() -> Unsimulated.call(Frames::innermostCalls));

    /** The cost accumulated since the last pause. */
    private long accruedNanos;
    /** The value of {@link #accruedNanos} at which the next pause is due. */
    private long dueNanos = FIRST_PAUSE_NANOS;

    /** The total length of the pauses in the current loop. */
    private long pausedNanos;

    /** The time spent paused since this thread last made progress in a handoff with another spinning thread. */
    private long waitedNanos;

    private long lastPauseNanos;
    /** The length of the pauses while the thread takes turns with another, or else 0. */
    private long handoffNanos;
    private int emptySelects;
    private int unreportedIterations;
    /** The cost of the slow operations in the current iteration. */
    private long slowNanos;
    private boolean pausing;
    /** True during the pause of an idle loop. */
    private boolean idling;

    Spinning(SimulatedThread thread) {
        this.thread = thread;
    }

    /** Returns the calling thread's busy-wait detector, or null unless the thread {@link #isCharged}. */
    public static Spinning current() {
        SimulatedThread thread = SimulatedThread.current();
        return thread != null && thread.spinning.isCharged() ? thread.spinning : null;
    }

    private void reset() {
        accruedNanos = 0;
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

    public LoopSampler sampler() {
        return sampler;
    }

    boolean isPausing() {
        return pausing;
    }

    /** Called before the thread starts or resumes. */
    void beginRunning() {
        thread.process.probing.remove(this);
        World world = thread.process.runtime.world;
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
        boolean mayHaveChangedState = !staysInLoop || idle.idleNanos() == 0;
        if (mayHaveChangedState) {
            alertProbingThreads();
        }
        if (!staysInLoop) {
            reset();
        } else if (idle.isProbing()) {
            thread.process.probing.add(this);
        }
    }

    private void alertProbingThreads() {
        List<Spinning> probing = thread.process.probing;
        if (probing.isEmpty() || !thread.process.isAlive()) {
            return;
        }
        for (Spinning other : probing) {
            other.idle.invalidate();
            if (other.idling) {
                other.thread.wakeWithin(other.reactionNanos());
            }
        }
        probing.clear();
    }

    private void updateTracing() {
        tracing.request(idle.isProbing() || thread.membership.isLeftover()
                || thread.process.runtime.world.deviations().watchesComputing());
    }

    public void recordLoopEntry() {
        idle.recordLoopEntry();
    }

    /** Records the beginning or the end of an interface call. */
    public void recordIndirectCall(boolean returned) {
        idle.recordIndirectCall(returned);
    }

    private void recordSideEffect() {
        idle.recordSideEffect();
        updateTracing();
    }

    public void recordAttempt(boolean succeeded) {
        if (succeeded) {
            recordSideEffect();
        } else {
            idle.recordPoll();
        }
    }

    /** Records an iteration of a loop that keeps no state in local variables. */
    public void recordStatelessIteration() {
        idle.recordIteration();
        if (idle.isIdle()) {
            fastForward();
        } else {
            payForSlowOperations();
        }
        updateTracing();
    }

    private void fastForward() {
        checkLoopLimit();
        if (!thread.isAtSafePoint()) {
            // End the probe, so that the slow stack walk is not repeated in each iteration.
            idle.recordSideEffect();
            return;
        }
        long start = thread.process.runtime.port.nowNanos();
        accruedNanos = 0;
        idling = true;
        sleep(idlePauseNanos());
        idle.resumeAfter(Math.max(1, thread.process.runtime.port.nowNanos() - start));
    }

    /** Returns the pause of an idle loop. It is finite, because not every change comes from a thread. */
    private long idlePauseNanos() {
        long nanos = idle.readsClock()
                ? Math.max(CLOCK_PAUSE_NANOS, idle.idleNanos() / WAIT_TO_PAUSE_RATIO)
                : Math.max(FIRST_PAUSE_NANOS, idle.idleNanos());
        return Math.min(nanos, idle.isStale() ? reactionNanos() : LONGEST_PAUSE_NANOS);
    }

    /** Returns the delay before an idle loop notices a change. The delay grows over time, to limit wake-ups. */
    private long reactionNanos() {
        long nanos = idle.idleNanos() / WAIT_TO_PAUSE_RATIO;
        return Math.clamp(nanos, SHORTEST_REACTION_NANOS, LONGEST_REACTION_NANOS);
    }

    /** Records a loop iteration. Threads leaked by earlier tests are charged, so they cannot starve this test. */
    public void recordIteration() {
        countComputing();
        if (thread.membership.isLeftover()) {
            spend(LEFTOVER_NANOS);
            payForSlowOperations();
        }
    }

    /** Counts a loop iteration or a call to a lambda towards the estimated time of computing. */
    public void countComputing() {
        if (thread.process.runtime.world.deviations().watchesComputing()) {
            unreportedIterations++;
        }
        if (unreportedIterations == ITERATIONS_PER_REPORT) {
            unreportedIterations = 0;
            thread.process.computes(ComputingCost.ITERATION, ITERATIONS_PER_REPORT);
        }
    }

    public static void countException(Throwable thrown) {
        Spinning spinning = current();
        if (spinning == null) {
            return;
        }
        boolean takesTime = spinning.exceptions.record(thrown);
        if (takesTime) {
            spinning.slowNanos += EXCEPTION_NANOS;
        }
    }

    public static void countMockCall() {
        Spinning spinning = current();
        if (spinning != null) {
            spinning.recordSideEffect();
            spinning.slowNanos += MOCK_NANOS;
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
            payInBatch(nanos);
        } else {
            payInLoop(nanos);
        }
    }

    private void payInBatch(long nanos) {
        accruedNanos = 0;
        boolean isComplete = batch.add(nanos);
        if (isComplete) {
            endBatch();
        }
    }

    private void payInLoop(long nanos) {
        accruedNanos += nanos;
        boolean pausesNow = accruedNanos >= dueNanos;
        if (!pausesNow && accruedNanos >= FIRST_PAUSE_NANOS) {
            // The throttle may omit the iterations until the pause is due.
            pausesNow = trySkip();
        }
        if (pausesNow) {
            accruedNanos = 0;
            pauseOrBeginBatch();
        }
    }

    private void pauseOrBeginBatch() {
        // An idle loop is not due soon, but may be waiting for one of the next iterations.
        boolean hasObservers = !thread.process.probing.isEmpty();
        if (thread.membership.isLeftover() || hasObservers) {
            pause(FIRST_PAUSE_NANOS);
            return;
        }
        boolean hasBegun = batch.tryBegin(thread.process.runtime.world);
        if (!hasBegun) {
            pause(FIRST_PAUSE_NANOS);
            return;
        }
        sampler.exhaustVisits();
        if (trySkip()) {
            endBatch();
        }
    }

    private boolean trySkip() {
        if (thread.membership.isLeftover()) {
            return false;
        }
        return thread.process.runtime.world.deviations().throttle().trySkip(pausedNanos, batch.isRunning());
    }

    private void endBatch() {
        long nanos = batch.end();
        checkLoopLimit();
        if (thread.isAtSafePoint()) {
            pausedNanos += nanos;
            sleep(nanos);
        }
    }

    void countClockRead() {
        if (isCharged()) {
            idle.recordClockRead();
            batch.cancel();
            spend(CLOCK_NANOS);
        }
    }

    /** Records that the thread passes a source location in a loop. Only the lowest six bits of its number count. */
    public void recordLocation(int location) {
        // The work between two pauses takes about as long as a pause.
        boolean isInSecondHalf = 2 * accruedNanos >= lastPauseNanos;
        reactions.recordLocation(location, isInSecondHalf);
    }

    /** Adds the simulated cost of an operation to the thread's running time. */
    public void spend(long nanos) {
        if (!isCharged()) {
            return;
        }
        idle.recordPoll();
        accruedNanos += nanos;
        if (accruedNanos < dueNanos) {
            return;
        }
        accruedNanos = 0;
        if (isHandingOff() || sampleShowsLoop()) {
            pause(FIRST_PAUSE_NANOS);
        }
    }

    /**
     * Charges a thread that calls {@code yield} or {@code onSpinWait}. Its first {@link #IMMEDIATE_YIELDS} calls all
     * pause, so that other threads run immediately.
     */
    public void giveWay(int nanos) {
        if (!isCharged()) {
            return;
        }
        if (isHandingOff() || idle.idleNanos() > 0) {
            spend(POLL_NANOS);
            return;
        }
        boolean pausesImmediately = pausedNanos < IMMEDIATE_YIELDS * GIVE_WAY_NANOS;
        if (!pausesImmediately) {
            accruedNanos += nanos;
            if (accruedNanos < nextPause(GIVE_WAY_NANOS)) {
                return;
            }
        }
        if (!thread.process.runtime.isPreempted()) {
            recordSideEffect();
        }
        accruedNanos = 0;
        pause(GIVE_WAY_NANOS);
    }

    /** Charges the cost of {@link Thread#start}. Any pause is deferred, because the caller holds a JDK lock. */
    void countThreadStart() {
        if (isCharged()) {
            accruedNanos += START_NANOS;
        }
    }

    /** Charges a thread whose non-blocking select found no ready socket. Such a loop waits for another thread. */
    void countEmptySelect() {
        if (!isCharged()) {
            return;
        }
        emptySelects++;
        if (emptySelects > MAX_EMPTY_SELECTS) {
            giveWay(YIELD_NANOS);
        }
    }

    /** Shortens the pauses of threads that take turns, because each handoff takes one full pause. */
    private void adaptToHandoffs() {
        boolean hasReacted = reactions.recordPause();
        if (hasReacted && isAnotherThreadPausing()) {
            waitedNanos = 0;
            handoffNanos = Math.max(HANDOFF_NANOS, Math.min(FIRST_PAUSE_NANOS, lastPauseNanos) / 2);
        } else if (handoffNanos >= FIRST_PAUSE_NANOS) {
            // The pauses have grown to their ordinary length, so the handoffs are over.
            handoffNanos = 0;
        } else if (isHandingOff()) {
            handoffNanos += handoffNanos / HANDOFF_GROWTH_DIVISOR;
        }
    }

    private boolean isAnotherThreadPausing() {
        return thread.process.runtime.suspended.stream()
                .anyMatch(other -> other.process == thread.process && other.spinning.pausing);
    }

    private boolean isHandingOff() {
        return handoffNanos > 0;
    }

    /** Returns false in a static initializer and in the background process, whose code takes no simulated time. */
    private boolean isCharged() {
        return thread.carrier.initializer() == null && thread.process.node() != null;
    }

    /** Samples the thread's stack, and returns true if the samples so far show a loop. */
    private boolean sampleShowsLoop() {
        if (sampler.isExhausted()) {
            return true;
        }
        return thread.carrier.outside(() -> sampler.sample(Frames.ofApplication(Thread.currentThread())));
    }

    private long nextPause(long shortestNanos) {
        if (isHandingOff()) {
            return handoffNanos;
        }
        return Math.max(shortestNanos, Math.min(LONGEST_PAUSE_NANOS, waitedNanos / WAIT_TO_PAUSE_RATIO));
    }

    /** Throws if a handler or task has been in its loop for too long. */
    private void checkLoopLimit() {
        long limitNanos = LIMIT_FACTOR * Watchdog.stepLimitNanos();
        boolean hasLimit = thread.pool != null && !thread.membership.isLeftover();
        if (hasLimit && pausedNanos + idle.idleNanos() >= limitNanos) {
            throw thread.refuseOverLimit(
                    "has been running in a loop for " + TimeUnit.NANOSECONDS.toSeconds(limitNanos)
                            + " s of simulated time",
                    "exit the loop, or make it sleep or block on a lock or queue; if it is just slow, start"
                            + " the JVM with -D" + Watchdog.PROPERTY + "=60s");
        }
    }

    private void pause(long shortestNanos) {
        checkLoopLimit();
        if (!thread.isAtSafePoint()) {
            return;
        }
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

    private void sleep(long nanos) {
        assert isCharged() : "an initializer or the background process must not pause";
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
