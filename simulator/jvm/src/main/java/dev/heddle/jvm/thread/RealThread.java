package dev.heddle.jvm.thread;

import dev.heddle.harness.world.thread.Waiter;
import dev.heddle.jvm.fiber.ThreadInternals;
import dev.heddle.jvm.rewriting.Memory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;

/** The real thread that backs a {@link SimulatedThread}. */
final class RealThread implements Waiter {
    private static final Memory UNSAFE = Memory.UNSAFE;
    private static final long LOCALS_OFFSET = Memory.offset(Thread.class, "threadLocals");
    private static final long INHERITABLE_OFFSET = Memory.offset(Thread.class, "inheritableThreadLocals");
    private static final long SCOPES_OFFSET = Memory.offset(Thread.class, "headStackableScopes");
    private static final long INTERRUPTED_OFFSET = Memory.offset(Thread.class, "interrupted");
    private static final long OWNER_OFFSET = Memory.offset(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");
    /**
     * A placeholder owner for locks held by idle workers. The next worker on the same real thread must not own them.
     */
    private static final Thread IDLE_WORKER = new Thread(null, null, "an idle pool thread", 0, false);

    private final SimulatedThread simulated;
    private boolean borrowed;
    /** The thread-local variables that are swapped out: the simulated thread's, or else the engine's. */
    private Object locals;
    private Object inheritable;
    /** The open scopes that are swapped out. A thread that ends would wait for the subtasks of a crashed worker. */
    private Object scopes;
    private SimulatedThread outerMounted;
    private SimulatedThread outerRunning;
    private boolean lenderInterrupted;
    private ClassLoader lenderLoader;
    /** The {@code java.util.concurrent} locks that the thread has acquired. */
    private final List<Object> owned = new ArrayList<>();

    RealThread(SimulatedThread simulated) {
        this.simulated = simulated;
    }

    /** Runs a simulated pool worker on the calling thread. */
    void borrow(Carrier carrier) {
        borrowed = true;
        simulated.carrier = carrier;
        outerMounted = carrier.mounted;
        outerRunning = carrier.running;
        carrier.mounted = simulated;
        carrier.running = simulated;
        lenderInterrupted = Thread.interrupted();
        lenderLoader = carrier.thread.getContextClassLoader();
        if (outerMounted == null || outerMounted.process != simulated.process) {
            useLoader(simulated.process.loader);
        }
        swapLocals();
        passLocks(IDLE_WORKER, carrier.thread);
    }

    void giveBack() {
        Carrier carrier = simulated.carrier;
        assert carrier.mounted == simulated : "nested workers end in reverse order";
        swapLocals();
        passLocks(carrier.thread, IDLE_WORKER);
        // This call clears the worker's status, which the lender must not inherit.
        boolean workerInterrupted = Thread.interrupted();
        if (workerInterrupted || lenderInterrupted) {
            UNSAFE.putBoolean(carrier.thread, INTERRUPTED_OFFSET, lenderInterrupted);
        }
        carrier.mounted = outerMounted;
        carrier.running = outerRunning;
        useLoader(lenderLoader);
    }

    private void useLoader(ClassLoader loader) {
        if (simulated.carrier.thread.getContextClassLoader() != loader) {
            simulated.carrier.thread.setContextClassLoader(loader);
        }
    }

    /** Returns the real thread that holds a {@code java.util.concurrent} lock, or null. */
    static Thread ownerOf(Object blocker) {
        return blocker instanceof AbstractOwnableSynchronizer
                ? (Thread) UNSAFE.getReference(blocker, OWNER_OFFSET)
                : null;
    }

    /** Records that the running thread has taken a lock. */
    void acquired(Object lock) {
        owned.add(lock);
    }

    /** Records that the running thread has released a lock. */
    void released(Object lock) {
        owned.remove(lock);
    }

    private void passLocks(Thread from, Thread to) {
        for (int i = owned.size() - 1; i >= 0; i--) {
            if (UNSAFE.getReference(owned.get(i), OWNER_OFFSET) == from) {
                UNSAFE.putReference(owned.get(i), OWNER_OFFSET, to);
            } else {
                // The lock has another owner or none by now.
                owned.remove(i);
            }
        }
    }

    private void swapLocals() {
        locals = swap(LOCALS_OFFSET, locals);
        inheritable = swap(INHERITABLE_OFFSET, inheritable);
        scopes = swap(SCOPES_OFFSET, scopes);
    }

    private Object swap(long field, Object value) {
        Object old = UNSAFE.getReference(thread(), field);
        if (old != value) {
            UNSAFE.putReference(thread(), field, value);
        }
        return old;
    }

    /** Returns false if a worker is running nested inside another thread's code. */
    boolean isOutermost() {
        return outerMounted == null;
    }

    /** Returns true if the application created the thread. */
    boolean isApplicationThread() {
        return !borrowed;
    }

    /** Clears the real interrupt status of a thread, without calling into the simulation. */
    static void clearInterrupt(Thread thread) {
        UNSAFE.putBoolean(thread, INTERRUPTED_OFFSET, false);
    }

    /** Sets the real interrupt status of a thread that is about to run, without calling an overriding method. */
    void restoreInterrupt() {
        if (simulated.interrupted) {
            simulated.interrupted = false;
            UNSAFE.putBoolean(thread(), INTERRUPTED_OFFSET, true);
        }
    }

    @Override
    public Thread thread() {
        return simulated.carrier.thread;
    }

    /**
     * Blocks the real thread. A thread in {@code wait} has to release the real lock, which only the real
     * {@link Object#wait} can do.
     */
    @Override
    @SuppressWarnings("WaitNotInLoop") // The caller has the loop.
    public void block() throws InterruptedException {
        if (simulated.inWait) {
            simulated.lock.wait();
        } else {
            UNSAFE.park(false, 0);
        }
    }

    @Override
    public boolean mustBlock() {
        return simulated.inWait;
    }

    @Override
    public boolean isNew() {
        return isApplicationThread() && ThreadInternals.isNew(thread());
    }

    @Override
    public void beforeFirstTurn() {
        restoreInterrupt();
    }

    @Override
    public void start() {
        ThreadInternals.start(thread());
    }

    @Override
    public void unblock(Runnable giveTurn) {
        Thread thread = thread();
        if (simulated.inWait) {
            Object lock = simulated.lock;
            synchronized (lock) {
                giveTurn.run();
                lock.notifyAll();
            }
        } else {
            giveTurn.run();
            UNSAFE.unpark(thread);
        }
    }
}
