package dev.heddle.jvm.thread;

import java.util.ArrayList;
import java.util.List;

/**
 * The intrinsic locks behind {@code synchronized}.
 *
 * <p>The real locks are still taken. A lock matters only while its holder is suspended: another thread must then wait
 * in simulated time, before it reaches the real lock. So a thread's locks are looked up when it is suspended, and
 * releasing a lock needs no interception.
 */
final class IntrinsicLocks {
    /** The size at which released locks are pruned from a thread's list. */
    private static final int PRUNE_EVERY = 32;

    /** The suspended threads that hold locks. */
    private final List<SimulatedThread> holders = new ArrayList<>();
    /** The suspended threads that need a lock or wait on one, in the order in which they were suspended. */
    private final List<SimulatedThread> dependents = new ArrayList<>();

    /** Called before a thread takes a lock. Returns when the lock is free. */
    void enter(SimulatedThread thread, Object lock) {
        if (!holders.isEmpty() && holder(lock) != null) {
            thread.lock = lock;
            try {
                while (holder(lock) != null) {
                    thread.await(SimulatedThread.State.BLOCKED, SimulatedThread.FOREVER);
                }
            } finally {
                thread.lock = null;
            }
        }
        List<Object> locked = thread.locked;
        if (locked.isEmpty() || locked.getLast() != lock) {
            if (locked.size() % PRUNE_EVERY == PRUNE_EVERY - 1) {
                prune(thread, null);
            }
            locked.add(lock);
        }
    }

    /** Implements {@link Object#wait} for a thread that holds the lock. */
    void await(SimulatedThread thread, Object lock, long nanos) {
        thread.lock = lock;
        thread.inWait = true;
        thread.notified = false;
        try {
            thread.await(SimulatedThread.State.WAITING, nanos);
        } finally {
            thread.inWait = false;
            thread.lock = null;
            thread.locked.add(lock);
        }
    }

    /** Wakes all threads waiting on an object, or an arbitrary one of them, and returns them. */
    List<SimulatedThread> notifyWaiters(ThreadRuntime runtime, Object lock, boolean all) {
        List<SimulatedThread> waiters = new ArrayList<>();
        for (SimulatedThread thread : dependents) {
            if (thread.state == SimulatedThread.State.WAITING && thread.lock == lock) {
                waiters.add(thread);
            }
        }
        if (!all && waiters.size() > 1) {
            long waits = waiters.stream().mapToLong(waiter -> waiter.suspensions).sum();
            waiters = List.of(waiters.get(runtime.choose(waiters.size(), waits)));
        }
        for (SimulatedThread waiter : waiters) {
            waiter.notified = true;
            waiter.wake();
        }
        return waiters;
    }

    /** Returns the suspended thread that holds a lock, or null. */
    SimulatedThread holder(Object lock) {
        for (int i = 0; i < holders.size(); i++) {
            if (indexOf(holders.get(i).locked, lock) >= 0) {
                return holders.get(i);
            }
        }
        return null;
    }

    /** Called on a thread that is about to be suspended. */
    void suspended(SimulatedThread thread) {
        assert !holders.contains(thread) : "a running thread is not among the suspended holders";
        prune(thread, thread.inWait ? thread.lock : null);
        if (!thread.locked.isEmpty()) {
            holders.add(thread);
        }
        wakeBlocked();
        if (thread.lock != null) {
            dependents.add(thread);
        }
    }

    void resumed(SimulatedThread thread) {
        holders.remove(thread);
        if (thread.lock != null) {
            dependents.remove(thread);
        }
    }

    /** Called when a thread's code has finished. */
    void ended(SimulatedThread thread) {
        if (!thread.locked.isEmpty()) {
            thread.locked.clear();
            wakeBlocked();
        }
    }

    private void wakeBlocked() {
        for (int i = 0; i < dependents.size(); i++) {
            SimulatedThread thread = dependents.get(i);
            if (thread.state == SimulatedThread.State.BLOCKED && holder(thread.lock) == null) {
                thread.wake();
            }
        }
    }

    /** Removes duplicates from a thread's locks, as well as {@code released} and all locks that it no longer holds. */
    private static void prune(SimulatedThread thread, Object released) {
        List<Object> locked = thread.locked;
        for (int i = locked.size() - 1; i >= 0; i--) {
            Object lock = locked.get(i);
            if (lock == released || !Thread.holdsLock(lock) || indexOf(locked, lock) < i) {
                locked.remove(i);
            }
        }
    }

    private static int indexOf(List<Object> locks, Object lock) {
        for (int i = 0; i < locks.size(); i++) {
            if (locks.get(i) == lock) {
                return i;
            }
        }
        return -1;
    }
}
