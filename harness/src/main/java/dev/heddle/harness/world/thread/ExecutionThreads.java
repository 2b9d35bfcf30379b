package dev.heddle.harness.world.thread;

import dev.heddle.harness.support.Initializer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one execution, of which exactly one runs at any time.
 *
 * <p>An execution needs a single thread as long as no code waits. Code that waits keeps its thread, and the engine's
 * loop continues on another thread. When the code is resumed, its thread takes over again.
 *
 * <p>Handing over is slow. So code that waits may first {@linkplain #runWhileWaiting lend its thread} to the loop, for
 * as long as the steps only wake threads.
 */
public final class ExecutionThreads {
    /** The name of the threads that continue the loop. */
    public static final String NAME = "heddle-execution";

    /** The number of executions in this JVM that were aborted, and have not ended yet. */
    private static final AtomicInteger ABORTING = new AtomicInteger();

    /** A thread that waits for its turn. */
    public interface Waiter {
        Thread thread();

        /** Blocks the calling thread, which is {@link #thread}. May return early. */
        default void block() throws InterruptedException {
            LockSupport.park();
        }

        /**
         * Ends {@link #block}, or starts a new thread.
         *
         * @param giveTurn allows the thread to continue. The thread may run immediately, so after this call the caller
         *     must not read anything that the thread changes.
         */
        default void unblock(Runnable giveTurn) {
            boolean isNew = thread().getState() == Thread.State.NEW;
            giveTurn.run();
            if (isNew) {
                thread().start();
            } else {
                LockSupport.unpark(thread());
            }
        }
    }

    /** Threads that run no application code, ready to continue the loop. */
    private final Deque<Waiter> idle = new ArrayDeque<>();
    private final List<Thread> started = new ArrayList<>();
    /** The thread group for the threads that continue the loop. They must not inherit an application thread group. */
    private ThreadGroup group;
    private Consumer<Runnable> context;
    private BooleanSupplier step;
    private Runnable beforeEnd;
    /** The thread that takes over as soon as the running code returns, or null. */
    private @Nullable Waiter next;
    private @Nullable Runnable atEndOfStep;
    private @Nullable Throwable thrown;
    private long suspensions;
    private boolean isOnLoan;
    /** True once the loop has returned false, on whichever thread. */
    private boolean hasFinished;
    private final AtomicLong visits = new AtomicLong();
    private volatile Thread running;
    private volatile boolean over = true;
    private volatile boolean aborted;
    /** True during {@link #run}. */
    private boolean active;

    /**
     * Runs an execution on the calling thread, and on others if code waits. All of them have ended by the time this
     * method returns.
     *
     * @param nextStep checks the state after the last step, and takes the next step; returns false if the execution is
     *     over
     * @param abandonAll ends all code that is still waiting, using {@link #visit}
     * @param around wraps the loop on each thread that runs it
     */
    @Initializer
    public void run(BooleanSupplier nextStep, Runnable abandonAll, Consumer<Runnable> around) {
        step = nextStep;
        beforeEnd = abandonAll;
        context = around;
        running = Thread.currentThread();
        group = running.getThreadGroup();
        atEndOfStep = null;
        thrown = null;
        suspensions = 0;
        hasFinished = false;
        over = false;
        markActive();
        try {
            context.accept(this::runSteps);
            started.forEach(ExecutionThreads::join);
        } finally {
            markInactive();
        }
        started.clear();
        idle.clear();
        if (aborted) {
            throw new CancellationException("the execution was aborted");
        } else if (thrown instanceof Error error) {
            throw error;
        } else if (thrown != null) {
            throw (RuntimeException) thrown;
        }
    }

    /** Returns the thread that is now running the execution that started on {@code thread}. Thread-safe. */
    public static Thread runningFor(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof ExecutionThreads own ? own.running : thread;
    }

    /** Lets the loop continue on another thread, and blocks the calling code until it is resumed. */
    public void suspend(Waiter own) {
        suspensions++;
        Waiter successor = takeSuccessor();
        if (successor != own) {
            switchTo(successor, own);
        }
    }

    /** Returns false if the step that is about to wait still has work for a thread of the engine. */
    public boolean canRunWhileWaiting() {
        return next == null && atEndOfStep == null;
    }

    /**
     * Runs the loop on a thread whose code is about to {@link #suspend}, until a thread is resumed or the loan ends.
     * The caller must hide that code's locks and thread-local variables.
     */
    public void runWhileWaiting() {
        isOnLoan = true;
        while (isOnLoan && next == null && !hasFinished) {
            takeStep();
        }
        isOnLoan = false;
    }

    /** Returns true within {@link #runWhileWaiting}. The loop must then run no code that may wait. */
    public boolean isOnLoan() {
        return isOnLoan;
    }

    /** Leaves the next turn of the loop to a thread of the engine. */
    public void endLoan() {
        isOnLoan = false;
    }

    /** Returns a number that increases each time code is {@linkplain #suspend suspended}. */
    public long suspensions() {
        return suspensions;
    }

    /** Lets the loop continue on another thread, because the calling application thread is ending. */
    public void leave() {
        handTo(takeSuccessor());
    }

    /** Lets a suspended or new thread continue the current step. */
    public void resume(Waiter other) {
        next = other;
    }

    /** Lets a suspended thread run now. Returns when the thread's code has ended. */
    public void visit(Waiter other) {
        visits.incrementAndGet();
        next = self();
        switchTo(other, next);
    }

    /**
     * Lets the calling thread, which is not part of the execution, take the turn of a thread that is stuck. That thread
     * must not touch the execution until this method returns.
     *
     * @param work may {@linkplain #visit visit} other threads
     */
    public void runInPlaceOfBlocked(Runnable work) {
        Thread stuck = running;
        Waiter planned = next;
        running = Thread.currentThread();
        try {
            context.accept(work);
        } finally {
            next = planned;
            running = stuck;
        }
    }

    /** Returns the number of calls to {@link #visit} in all executions. Thread-safe. */
    public long visits() {
        return visits.get();
    }

    /** Records a thread that ends during the execution, so that {@link #run} waits for it to terminate. */
    public void started(Thread thread) {
        started.add(thread);
    }

    /** Ends the execution after this step. {@link #run} throws the error. */
    public void fail(Error error) {
        thrown = error;
    }

    /**
     * Ends the execution as soon as its code returns, waits or starts another loop iteration. {@link #run} then throws
     * a {@link CancellationException}, and must not be called again. Any thread may call this method.
     */
    public synchronized void abort() {
        if (aborted) {
            return;
        }
        aborted = true;
        if (active) {
            ABORTING.incrementAndGet();
        }
    }

    private synchronized void markActive() {
        active = true;
        if (aborted) {
            ABORTING.incrementAndGet();
        }
    }

    private synchronized void markInactive() {
        active = false;
        if (aborted) {
            ABORTING.decrementAndGet();
        }
    }

    /** Returns true if it is the calling thread's turn, or if no execution is running. */
    public boolean isOwnedByCaller() {
        return over || running == Thread.currentThread();
    }

    /** Returns true if {@link #abort} was called. */
    public boolean isAborted() {
        return aborted;
    }

    /**
     * Returns false if no execution in this JVM is being aborted. It is fast enough to call on every loop iteration.
     */
    public static boolean anyIsAborting() {
        return ABORTING.get() > 0;
    }

    /** Returns true if another thread is about to continue the current step. */
    public boolean isHandingOver() {
        return next != null;
    }

    /** Runs an action when the current step ends, which is when its code returns or begins to wait. */
    public void atEndOfStep(Runnable action) {
        atEndOfStep = action;
    }

    /** Runs the end-of-step action. */
    public void endStep() {
        if (atEndOfStep != null) {
            Runnable action = atEndOfStep;
            atEndOfStep = null;
            action.run();
        }
    }

    private void runSteps() {
        do {
            takeStep();
            if (isHandingOver()) {
                handOverAndIdle();
            }
        } while (!hasFinished && !over);
        if (!over) {
            try {
                beforeEnd.run();
            } finally {
                List<Waiter> left = List.copyOf(idle);
                over = true;
                left.forEach(waiter -> LockSupport.unpark(waiter.thread()));
            }
        }
    }

    private void takeStep() {
        try {
            boolean goesOn = !hasFinished && thrown == null && !aborted && step.getAsBoolean();
            hasFinished |= !goesOn;
        } catch (RuntimeException | Error e) {
            thrown = e;
            hasFinished = true;
        }
    }

    /** Hands the execution to the next thread, and waits until this thread may continue or the execution is over. */
    private void handOverAndIdle() {
        Waiter successor = takeSuccessor();
        idle.push(self());
        switchTo(successor, idle.peek());
    }

    /** Returns the thread that runs next: the resumed one, or else one that continues the loop. */
    private Waiter takeSuccessor() {
        if (next != null) {
            Waiter resumed = next;
            next = null;
            return resumed;
        }
        return idle.isEmpty() ? newThread() : idle.pop();
    }

    private Waiter newThread() {
        Thread thread = new Thread(group, () -> context.accept(this::runSteps), NAME, 0, false);
        thread.setDaemon(true);
        started.add(thread);
        return () -> thread;
    }

    private static Waiter self() {
        Thread thread = Thread.currentThread();
        return () -> thread;
    }

    private void handTo(Waiter other) {
        Thread thread = other.thread();
        other.unblock(() -> running = thread);
    }

    private void switchTo(Waiter other, Waiter own) {
        // Set this before the other thread runs, because that thread may read it.
        LockSupport.setCurrentBlocker(this);
        handTo(other);
        boolean interrupted = false;
        while (running != Thread.currentThread() && !over) {
            try {
                own.block();
                interrupted |= Thread.interrupted();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        LockSupport.setCurrentBlocker(null);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void join(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
