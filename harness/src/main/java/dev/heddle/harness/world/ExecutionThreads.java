package dev.heddle.harness.world;

import dev.heddle.harness.disk.PowerLoss;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The threads of one execution, of which exactly one runs at any time.
 *
 * <p>An execution needs a single thread as long as no handler sleeps. A handler that sleeps keeps its thread, and the
 * execution continues on another thread. When the handler wakes up, its thread takes over again.
 */
public final class ExecutionThreads {
    private final List<WakeUp> sleepers = new ArrayList<>();
    /** Threads without a handler, ready to go on with the execution. */
    private final Deque<Thread> idle = new ArrayDeque<>();
    private final List<Thread> started = new ArrayList<>();
    private BooleanSupplier step;
    /** The thread that takes over at the end of the current step, or null. */
    private Thread next;
    private Runnable atEndOfStep;
    private Throwable thrown;
    private volatile Thread running;
    private volatile boolean over = true;

    /**
     * Runs an execution on the calling thread, and on others if handlers sleep. All of them have ended on return.
     *
     * @param nextStep checks the state after the last step, and takes the next step; returns false if the execution is
     *     over
     */
    public void run(BooleanSupplier nextStep) {
        step = nextStep;
        running = Thread.currentThread();
        atEndOfStep = null;
        thrown = null;
        over = false;
        runSteps();
        started.forEach(ExecutionThreads::join);
        started.clear();
        idle.clear();
        if (thrown instanceof Error error) {
            throw error;
        } else if (thrown != null) {
            throw (RuntimeException) thrown;
        }
    }

    /**
     * Returns the thread that now runs the execution begun on {@code thread}. The two differ only after a handler has
     * slept. Thread-safe.
     */
    public static Thread runningFor(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof ExecutionThreads own ? own.running : thread;
    }

    /** Returns true during an execution; handlers can sleep only then. */
    boolean available() {
        return !over;
    }

    /** Runs an action when the current step ends, which is when its handler returns or begins to sleep. */
    void atEndOfStep(Runnable action) {
        atEndOfStep = action;
    }

    /** Runs the end-of-step action, unless another thread is about to continue the step. */
    void endStep() {
        if (atEndOfStep != null && next == null) {
            Runnable action = atEndOfStep;
            atEndOfStep = null;
            action.run();
        }
    }

    /** Blocks the calling handler until the timer fires. */
    void sleep(WakeUp until) {
        sleepers.add(until);
        switchTo(idle.isEmpty() ? start() : idle.pop());
        if (until.abandoned) {
            throw new PowerLoss();
        }
    }

    /**
     * Returns the time at which the last sleeping handler is due to wake up, or -1 if none sleeps. Handlers that wait
     * for others do not count.
     */
    long lastDueNanos() {
        return sleepers.stream().filter(sleeper -> !sleeper.waiting).mapToLong(Timer::deadlineNanos).max().orElse(-1);
    }

    /** Resumes a sleeping handler after the current step. */
    void wake(WakeUp sleeper) {
        sleepers.remove(sleeper);
        next = sleeper.thread;
    }

    /** Ends the sleeping handlers of a crashed node. */
    void abandon(Node node) {
        for (WakeUp sleeper : List.copyOf(sleepers)) {
            if (sleeper.owner().node() == node) {
                sleepers.remove(sleeper);
                sleeper.abandoned = true;
                next = Thread.currentThread();
                switchTo(sleeper.thread);
            }
        }
    }

    private void runSteps() {
        boolean more = true;
        while (more) {
            try {
                more = step.getAsBoolean();
            } catch (RuntimeException | Error e) {
                thrown = e;
                more = false;
            }
            // After a handover, other threads have taken steps, so the value of 'more' is stale.
            more = (handedOver() || more) && !over;
        }
        if (!over) {
            end();
        }
    }

    /**
     * Hands the execution to the next thread, if there is one, and waits. Returns true when this thread may continue or
     * the execution is over, and false if there is no next thread.
     */
    private boolean handedOver() {
        if (next == null) {
            return false;
        }
        Thread successor = next;
        next = null;
        idle.push(Thread.currentThread());
        switchTo(successor);
        return true;
    }

    private void end() {
        while (!sleepers.isEmpty()) {
            Node node = sleepers.get(0).owner().node();
            node.whileMute(() -> abandon(node));
        }
        over = true;
        idle.forEach(LockSupport::unpark);
    }

    private Thread start() {
        Thread thread = new Thread(this::runSteps, Thread.currentThread().getName());
        thread.setDaemon(true);
        started.add(thread);
        return thread;
    }

    private void switchTo(Thread other) {
        Thread own = Thread.currentThread();
        // Set this before the other thread runs, because that thread may read it.
        LockSupport.setCurrentBlocker(this);
        running = other;
        if (other.getState() == Thread.State.NEW) {
            other.start();
        } else {
            LockSupport.unpark(other);
        }
        while (running != own && !over) {
            LockSupport.park();
        }
        LockSupport.setCurrentBlocker(null);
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
