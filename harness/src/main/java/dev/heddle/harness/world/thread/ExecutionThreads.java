package dev.heddle.harness.world.thread;

import dev.heddle.harness.support.Initializer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one execution, of which exactly one runs at any time.
 *
 * <p>An execution needs a single thread as long as no code waits. Code that waits keeps its thread, and the engine's
 * loop continues on another thread. When the code is resumed, its thread takes over again. This class decides whose
 * turn it is, and {@link Turns} passes the turn on.
 */
public final class ExecutionThreads {
    /** The name of the threads that continue the loop. */
    public static final String NAME = "heddle-execution";

    /** The number of executions in this JVM that were aborted, and have not ended yet. */
    private static final AtomicInteger ABORTING = new AtomicInteger();

    /** The turns of the executions that are running in this JVM, by the id of the thread on which each has started. */
    private static final Map<Long, Turns> TURNS = new ConcurrentHashMap<>();

    /** Threads that run no application code, ready to continue the loop. The caller of {@link #run} is last. */
    private final Deque<Waiter> idle = new ArrayDeque<>();
    private Fiber.Factory fibers = thread -> null;
    private Turns turns;
    /** The thread that has called {@link #run}. */
    private Thread first;
    private Consumer<Runnable> context;
    private BooleanSupplier step;
    private Runnable beforeEnd;
    /** The thread that takes over as soon as the running code returns, or null. */
    private @Nullable Waiter next;
    private @Nullable Runnable atEndOfStep;
    private @Nullable Throwable thrown;
    private long suspensions;
    /** True once the loop has returned false, on whichever thread. */
    private boolean hasFinished;
    private final AtomicLong visits = new AtomicLong();
    private volatile boolean over = true;
    private volatile boolean aborted;
    /** True during {@link #run}. */
    private boolean active;

    /** Lets the threads of all later executions run as fibers, as far as the factory creates them. */
    public void useFibers(Fiber.Factory factory) {
        fibers = factory;
    }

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
        first = Thread.currentThread();
        turns = new Turns(fibers, this::recoverFrom);
        atEndOfStep = null;
        thrown = null;
        suspensions = 0;
        hasFinished = false;
        over = false;
        markActive();
        TURNS.put(first.threadId(), turns);
        try {
            context.accept(this::runSteps);
        } finally {
            endOtherThreads();
            TURNS.remove(first.threadId());
            markInactive();
        }
        if (aborted) {
            throw new CancellationException("the execution was aborted");
        } else if (thrown instanceof Error error) {
            throw error;
        } else if (thrown != null) {
            throw (RuntimeException) thrown;
        }
    }

    /**
     * Returns the operating system's thread that is now running the execution that started on {@code thread}.
     * Thread-safe.
     */
    public static Thread runningFor(Thread thread) {
        Turns own = TURNS.get(thread.threadId());
        return own == null ? thread : own.working();
    }

    /** Returns the current thread of the code that runs on one of the operating system's threads. Thread-safe. */
    public static Thread runningOn(Thread thread) {
        return Turns.runningOn(thread);
    }

    /** Lets the loop continue on another thread, and blocks the calling code until it is resumed. */
    public void suspend(Waiter own) {
        suspensions++;
        Waiter successor = takeSuccessor();
        if (successor != own) {
            turns.switchTo(successor, own);
        }
    }

    /** Returns a number that increases each time code is {@linkplain #suspend suspended}. */
    public long suspensions() {
        return suspensions;
    }

    /** Lets the loop continue on another thread, because the calling application thread is ending. */
    public void leave() {
        turns.leaveTo(takeSuccessor());
    }

    /** Lets a suspended or new thread continue the current step. */
    public void resume(Waiter other) {
        next = other;
    }

    /** Lets a suspended thread run now. Returns when the thread's code has ended. */
    public void visit(Waiter other) {
        visits.incrementAndGet();
        next = self();
        turns.switchTo(other, next);
    }

    /**
     * Lets the calling thread, which is not part of the execution, take the turn of a thread that is stuck. That thread
     * must not touch the execution until this method returns.
     *
     * @param work may {@linkplain #visit visit} other threads
     */
    public void runInPlaceOfBlocked(Runnable work) {
        Waiter planned = next;
        try {
            turns.runWithTurn(() -> context.accept(work));
        } finally {
            next = planned;
        }
    }

    /**
     * Records that another of the operating system's threads goes on with the calling thread's code, while the caller
     * waits for it. Does nothing unless it is the caller's turn.
     */
    public void lendTurn(Thread other) {
        if (!over && turns.running() == Thread.currentThread()) {
            turns.giveTurn(other, other);
        }
    }

    /** Returns the number of calls to {@link #visit} in all executions. Thread-safe. */
    public long visits() {
        return visits.get();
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

    /**
     * Returns true if it is the calling thread's turn, or if no execution is running. A thread that has borrowed
     * another's stack has its id.
     */
    public boolean isOwnedByCaller() {
        return over || turns.running().threadId() == Thread.currentThread().threadId();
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
                over = true;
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
        Waiter own = self();
        if (own.thread() == first) {
            idle.addLast(own);
        } else {
            idle.push(own);
        }
        turns.switchTo(successor, own);
    }

    /** Returns the thread that runs next: the resumed one, or else one that continues the loop. */
    private Waiter takeSuccessor() {
        if (next != null) {
            Waiter resumed = next;
            next = null;
            return resumed;
        }
        if (idle.isEmpty()) {
            return newThread();
        }
        // The first thread is no fiber, so each of its turns would cost two switches in the operating system.
        boolean isSlow = turns.hasFibers() && idle.element().thread() == first;
        return isSlow ? newThread() : idle.pop();
    }

    private Waiter newThread() {
        Thread thread = turns.newThread(this::continueLoop);
        return () -> thread;
    }

    private void continueLoop() {
        try {
            context.accept(this::runSteps);
        } catch (RuntimeException | Error e) {
            thrown = e;
        }
        if (!idle.isEmpty()) {
            turns.leaveTo(idle.pop());
        }
    }

    /** Ends the idle threads. Each of them passes the turn to the next, and the last one to the first thread. */
    private void endOtherThreads() {
        over = true;
        if (!idle.isEmpty()) {
            idle.addLast(self());
            turns.switchTo(idle.pop(), idle.getLast());
        }
        turns.close();
    }

    /** Returns the thread that ends the execution after an error, or null if the threads cannot be ended. */
    private @Nullable Waiter recoverFrom(Error error) {
        // After a second error, a new thread would hardly fare better.
        boolean mayStartThread = thrown == null && !over;
        fail(error);
        return mayStartThread ? takeSuccessor() : idle.poll();
    }

    private static Waiter self() {
        Thread thread = Thread.currentThread();
        return () -> thread;
    }
}
