package dev.heddle.jvm.thread;

import dev.heddle.jvm.race.LockedStateException;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.jvm.stack.Frames;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The simulated {@link LockSupport#park}, on which all locks, queues and pools of the JDK are built. */
public final class Parking {
    /** The wall-clock time that a thread waits for a JDK lock held by a thread outside its simulation. */
    private static final long FOREIGN_NANOS = 50_000;

    private Parking() {}

    /**
     * Parks a thread, which must be the caller.
     *
     * @param nanos the timeout in simulated time, or {@link SimulatedThread#FOREVER}
     */
    public static void park(SimulatedThread thread, long nanos) {
        thread.blocker = LockSupport.getBlocker(thread.thread);
        if (isHeldOutside(thread)) {
            Memory.UNSAFE.park(false, FOREIGN_NANOS);
        } else if (!returnsAtOnce(thread, nanos)) {
            boolean isSpurious = ThreadWaits.wakesSpuriously();
            if (!isSpurious) {
                thread.await(SimulatedThread.State.PARKED, nanos);
            }
        }
        thread.permit = false;
        thread.blocker = null;
    }

    /** Returns true in the cases in which {@link LockSupport#park} is specified not to wait. */
    private static boolean returnsAtOnce(SimulatedThread thread, long timeoutNanos) {
        return thread.permit || timeoutNanos <= 0 || Thread.currentThread().isInterrupted();
    }

    /** Returns true if a thread waits for a lock of the JDK or a runtime that all simulations in this JVM share. */
    private static boolean isHeldOutside(SimulatedThread thread) {
        // Most waits are for a condition, and reflection is slow.
        if (thread.blocker == null || thread.blocker instanceof AbstractQueuedSynchronizer.ConditionObject) {
            return false;
        }
        Class<?> lock = thread.blocker.getClass().getEnclosingClass();
        if (lock == ConcurrentHashMap.class) {
            return !hasReaderOfMap(thread.process.runtime, thread.blocker.getClass());
        }
        if (lock == ReentrantReadWriteLock.class || lock == CountDownLatch.class) {
            // Readers and latches record no owner.
            return Unsimulated.call(Frames::waitsForStateOfAllWorkers);
        }
        if (lock != ReentrantLock.class) {
            return false;
        }
        Thread owner = RealThread.ownerOf(thread.blocker);
        if (owner == null) {
            // A lock may be free because the first thread in its queue has not run yet.
            SimulatedThread first =
                    SimulatedThread.on(((AbstractQueuedSynchronizer) thread.blocker).getFirstQueuedThread());
            return first == null || first == thread || first.process.runtime != thread.process.runtime;
        }
        WorkerThread own = WorkerThread.of(owner);
        if (own != null && !own.isBusy()) {
            return false;
        }
        Carrier carrier = Carrier.of(owner);
        return carrier == null ? owner.isAlive() : carrier.home != thread.process.runtime;
    }

    /**
     * Returns true if a simulated thread is suspended during a lookup in a map bin; bins do not record their readers.
     * This method avoids lambdas, because linking one writes to a JDK map, which may be the map in question.
     */
    private static boolean hasReaderOfMap(ThreadRuntime runtime, Class<?> bin) {
        for (SimulatedThread thread : runtime.suspended) {
            for (StackTraceElement frame : thread.stack()) {
                if (frame.getClassName().equals(bin.getName()) && frame.getMethodName().equals("find")) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Unparks a thread: in simulated time if it is in the caller's simulation, and otherwise in real time. */
    public static void unpark(Thread target) {
        SimulatedThread caller = SimulatedThread.current();
        SimulatedThread thread = caller == null ? null : SimulatedThread.on(target);
        if (thread == null || thread.process.runtime != caller.process.runtime) {
            Memory.UNSAFE.unpark(target);
            return;
        }
        thread.permit = true;
        if (thread.state == SimulatedThread.State.PARKED) {
            thread.wake();
        }
    }

    /** Prevents engine and property code from blocking on a lock held by a suspended thread. */
    public static void requireFreeIfObserving(Object lock) {
        Carrier carrier = Carrier.current();
        if (carrier != null && carrier.running == null) {
            SimulatedThread holder = SimulatedThread.on(RealThread.ownerOf(lock));
            boolean isHeldByOther = holder != null && holder.thread != Thread.currentThread();
            if (isHeldByOther && holder.process.runtime == carrier.runtime) {
                throw new LockedStateException(holder.owner());
            }
        }
    }
}
