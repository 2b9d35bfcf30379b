package dev.heddle.harness.world.thread;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The passing of the turn from one thread of an execution to the next.
 *
 * <p>If both are {@linkplain Fiber fibers}, the first leaves its host and the second takes its place, without a switch
 * in the operating system. Any other thread blocks until its next turn, and so does a fiber that cannot leave its host.
 * A spare host then runs the other fibers.
 *
 * <p>Only the thread that has the turn uses this object, except for {@link #running} and {@link #working}.
 */
final class Turns {
    private final Fiber.Factory factory;
    private final Function<Error, @Nullable Waiter> onError;
    private final ThreadGroup group;
    /** The live fibers by thread id. A thread as the key would get an identity hash, or run the application's code. */
    private final Map<Long, LiveFiber> fibers = new HashMap<>();
    private final Deque<Host> spareHosts = new ArrayDeque<>();
    /** The hosts and the other threads that the operating system has started. */
    private final List<Thread> started = new ArrayList<>();
    private boolean hasFibers;
    private volatile Thread running;
    private volatile Thread working;
    private volatile boolean isClosed;

    /** A fiber, its thread and its current host. */
    private static final class LiveFiber {
        final Thread thread;
        final Fiber fiber;
        /** The host that the fiber runs on or blocks, or null while it is suspended. */
        @Nullable
        Host host;

        LiveFiber(Thread thread, Fiber fiber) {
            this.thread = thread;
            this.fiber = fiber;
        }
    }

    /**
     * Gives the first turn to the calling thread.
     *
     * @param onError receives the error with which a thread has lost its turn, and returns the thread that goes on
     */
    Turns(Fiber.Factory factory, Function<Error, @Nullable Waiter> onError) {
        this.factory = factory;
        this.onError = onError;
        running = Thread.currentThread();
        working = running;
        group = running.getThreadGroup();
    }

    /** Returns the thread that has the turn. */
    Thread running() {
        return running;
    }

    /** Returns the thread that has the turn, or its host if it is a fiber. */
    Thread working() {
        return working;
    }

    /** Returns the fiber's thread if the given thread is a host that runs one, or else the given thread. */
    static Thread runningOn(Thread thread) {
        return thread instanceof Host host ? host.mounted : thread;
    }

    /** Returns true if any thread has become a fiber. */
    boolean hasFibers() {
        return hasFibers;
    }

    /** Returns a daemon that inherits neither the group nor the thread-local variables of the application. */
    Thread newThread(Runnable code) {
        Thread thread = new Thread(group, code, ExecutionThreads.NAME, 0, false);
        thread.setDaemon(true);
        return thread;
    }

    /** Gives the turn to another thread, and returns at the next turn of the calling thread. */
    void switchTo(Waiter other, Waiter own) {
        LiveFiber self = fibers.get(own.thread().threadId());
        if (self != null && self.host != null && !own.mustBlock()) {
            self.host.successor = other;
            if (self.fiber.suspend()) {
                return;
            }
        }
        passOn(other);
        awaitTurn(own);
    }

    /** Gives the turn to another thread, because the calling thread is ending. */
    void leaveTo(Waiter other) {
        LiveFiber self = fibers.get(Thread.currentThread().threadId());
        if (self != null && self.host != null) {
            self.host.successor = other;
        } else {
            passOn(other);
        }
    }

    /** Lets the calling thread, which is not part of the execution, have the turn while it does some work. */
    void runWithTurn(Runnable work) {
        Thread stuck = running;
        Thread stuckHost = working;
        giveTurn(Thread.currentThread(), Thread.currentThread());
        try {
            work.run();
        } finally {
            giveTurn(stuck, stuckHost);
        }
    }

    /** Ends the hosts, and waits until the operating system has ended all threads. */
    void close() {
        isClosed = true;
        spareHosts.forEach(LockSupport::unpark);
        started.forEach(Turns::join);
    }

    /** Gives the turn to a thread that cannot run on the calling one. */
    private void passOn(Waiter other) {
        LiveFiber live = fiberOf(other);
        if (live == null || live.host != null) {
            wake(other, live);
            return;
        }
        Host host = spareHosts.poll();
        if (host == null) {
            host = new Host();
            started.add(host);
            host.start();
        }
        giveTurn(host, host);
        host.assigned = live;
        LockSupport.unpark(host);
    }

    /** Returns the fiber of a thread, or null if it is none. A new thread becomes a fiber if it can. */
    private @Nullable LiveFiber fiberOf(Waiter waiter) {
        Thread thread = waiter.thread();
        LiveFiber known = fibers.get(thread.threadId());
        if (known != null || !waiter.isNew()) {
            return known;
        }
        waiter.beforeFirstTurn();
        Fiber fiber = factory.create(thread);
        if (fiber == null) {
            return null;
        }
        LiveFiber live = new LiveFiber(thread, fiber);
        fibers.put(thread.threadId(), live);
        hasFibers = true;
        return live;
    }

    /** Gives the turn to a thread that is blocked in the operating system, or has to be started there. */
    private void wake(Waiter other, @Nullable LiveFiber live) {
        Thread thread = other.thread();
        Thread host = live == null || live.host == null ? thread : live.host;
        if (live == null && other.isNew()) {
            start(other);
        } else {
            other.unblock(() -> giveTurn(thread, host));
        }
    }

    private void start(Waiter other) {
        started.add(other.thread());
        giveTurn(other.thread(), other.thread());
        try {
            other.start();
        } catch (OutOfMemoryError refused) {
            Waiter next = onError.apply(refused);
            if (next != null) {
                passOn(next);
            }
        }
    }

    void giveTurn(Thread thread, Thread host) {
        working = host;
        running = thread;
    }

    private void awaitTurn(Waiter own) {
        boolean interrupted = false;
        while (running != Thread.currentThread()) {
            try {
                own.block();
                interrupted |= Thread.interrupted();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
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

    /** A thread that runs one fiber after another, for as long as they pass the turn among themselves. */
    private final class Host extends Thread {
        /** The fiber with which this host begins its next turn, or null. */
        volatile @Nullable LiveFiber assigned;
        /** The thread of the fiber on this host, or else this host. */
        volatile Thread mounted = this;
        /** The thread to which the fiber on this host passes the turn as it leaves, or null. */
        @Nullable
        Waiter successor;

        Host() {
            super(group, null, ExecutionThreads.NAME, 0, false);
            setDaemon(true);
        }

        @Override
        public void run() {
            while (!isClosed) {
                LiveFiber first = assigned;
                if (first == null) {
                    LockSupport.park();
                } else {
                    assigned = null;
                    runFrom(first);
                }
            }
        }

        private void runFrom(LiveFiber first) {
            Waiter next = runFiber(first);
            while (next != null) {
                LiveFiber live = fiberOf(next);
                if (live == null || live.host != null) {
                    spareHosts.push(this);
                    wake(next, live);
                    return;
                }
                next = runFiber(live);
            }
        }

        /** Runs a fiber until it leaves this host, and returns the thread whose turn is next. */
        private @Nullable Waiter runFiber(LiveFiber live) {
            successor = null;
            live.host = this;
            mounted = live.thread;
            running = live.thread;
            try {
                boolean hasEnded = live.fiber.resume();
                if (hasEnded) {
                    fibers.remove(live.thread.threadId());
                }
            } catch (RuntimeException | Error e) {
                return onError.apply(new InternalError("cannot run a simulated thread", e));
            } finally {
                live.host = null;
                mounted = this;
            }
            return successor != null ? successor
                    : onError.apply(new InternalError("a simulated thread has ended without passing on its turn"));
        }
    }
}
