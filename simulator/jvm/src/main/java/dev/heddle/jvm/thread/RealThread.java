package dev.heddle.jvm.thread;

import dev.heddle.harness.world.thread.Waiter;
import dev.heddle.jvm.fiber.ThreadInternals;
import dev.heddle.jvm.rewriting.Memory;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;

/** The thread whose stack a {@link SimulatedThread} uses: its own, or the lender of a worker. */
final class RealThread implements Waiter {
    private static final Memory UNSAFE = Memory.UNSAFE;
    private static final long INTERRUPTED_OFFSET = Memory.offset(Thread.class, "interrupted");
    private static final long OWNER_OFFSET = Memory.offset(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread");

    private final SimulatedThread simulated;
    private SimulatedThread outerMounted;
    private SimulatedThread outerRunning;

    RealThread(SimulatedThread simulated) {
        this.simulated = simulated;
    }

    /** Lets a pool's worker occupy its lender, which must be the calling thread. */
    void borrow() {
        Carrier carrier = simulated.carrier;
        outerMounted = carrier.mounted;
        outerRunning = carrier.running;
        carrier.mounted = simulated;
        carrier.running = simulated;
    }

    void giveBack() {
        Carrier carrier = simulated.carrier;
        assert carrier.mounted == simulated : "nested workers end in reverse order";
        carrier.mounted = outerMounted;
        carrier.running = outerRunning;
    }

    /** Returns the thread that holds a {@code java.util.concurrent} lock, or null. */
    static Thread ownerOf(Object blocker) {
        return blocker instanceof AbstractOwnableSynchronizer
                ? (Thread) UNSAFE.getReference(blocker, OWNER_OFFSET)
                : null;
    }

    /** Returns false if a worker is running nested inside another thread's code. */
    boolean isOutermost() {
        return outerMounted == null;
    }

    /** Clears the real interrupt status of a thread, without calling into the simulation. */
    static void clearInterrupt(Thread thread) {
        UNSAFE.putBoolean(thread, INTERRUPTED_OFFSET, false);
    }

    /** Sets the real interrupt status of a thread that is about to run, without calling an overriding method. */
    void restoreInterrupt() {
        if (simulated.interrupted) {
            simulated.interrupted = false;
            UNSAFE.putBoolean(simulated.thread, INTERRUPTED_OFFSET, true);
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
        if (waitsOnMonitor()) {
            simulated.lock.wait();
        } else {
            UNSAFE.park(false, 0);
        }
    }

    @Override
    public boolean mustBlock() {
        return waitsOnMonitor();
    }

    /** Returns true if this thread has to release a monitor as it blocks. A relayed worker releases its own. */
    private boolean waitsOnMonitor() {
        return simulated.inWait && !WorkerThread.isRelayed(simulated.thread);
    }

    @Override
    public boolean isNew() {
        return simulated.isApplicationThread() && ThreadInternals.isNew(thread());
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
        if (waitsOnMonitor()) {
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
