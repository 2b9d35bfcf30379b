package dev.heddle.jvm.statics;

import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.jvm.fiber.Fibers;
import dev.heddle.jvm.thread.Carrier;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;

/**
 * The reentrant lock for running an initializer whose values may turn out to be constants. All simulations must get the
 * same constants, so only one of them holds the lock at a time. The lock covers all classes of a loader, because two
 * simulations could otherwise wait for each other in initializers that form a cycle.
 */
public final class InitializerLock {
    private static final Map<ClassLoader, InitializerLock> ALL = Collections.synchronizedMap(new WeakHashMap<>());

    private static final long POLL_NANOS = 200_000;
    private static final int IDLE_POLLS = 20_000;

    /** The number of consecutive polls without progress after which the owner counts as blocked. */
    private final int maxIdlePolls;
    private final ToLongFunction<Thread> cpuNanos;
    /** The thread of each initializer that the owner is running, most recent first. */
    private final Deque<Thread> runners = new ArrayDeque<>();
    /** The holder of the lock: a simulation, a thread outside of all simulations, or null. */
    private Object owner;
    private long changes;
    /** True if a caller has given up since the last change, so that the next caller need not wait again. */
    private volatile boolean stuck;

    /**
     * The work that the owner has done.
     *
     * @param progress a number that increases whenever an initializer starts or finishes, or a class is loaded
     */
    private record OwnerSample(long progress, long cpuNanos) {}

    InitializerLock(int maxIdlePolls, ToLongFunction<Thread> cpuNanos) {
        this.maxIdlePolls = maxIdlePolls;
        this.cpuNanos = cpuNanos;
    }

    public static InitializerLock of(ClassLoader loader) {
        return ALL.computeIfAbsent(loader, unknown -> new InitializerLock(IDLE_POLLS,
                thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(Fibers.hostOf(thread).threadId())));
    }

    /**
     * Waits until no other caller is running an initializer under this lock, however slowly that caller runs.
     *
     * @return false if the caller must continue without the lock, because the owner hangs or is blocked. The owner may
     *     need a real lock that this caller holds, such as that of a class which the JVM is initializing.
     */
    public boolean acquire(Object user) {
        if (tryAcquire(user)) {
            return true;
        }
        if (stuck) {
            return false;
        }
        return Watchdog.excusing(() -> awaitOwner(user));
    }

    private boolean awaitOwner(Object user) {
        long hangNanos = Watchdog.stepLimitNanos();
        OwnerSample atProgress = sample();
        OwnerSample last = atProgress;
        int idlePolls = 0;
        while (!tryAcquire(user)) {
            OwnerSample now = sample();
            idlePolls = now.equals(last) ? idlePolls + 1 : 0;
            if (now.progress() != last.progress()) {
                atProgress = now;
            }
            last = now;
            if (idlePolls > maxIdlePolls || now.cpuNanos() - atProgress.cpuNanos() > hangNanos) {
                stuck = true;
                return false;
            }
            pause();
        }
        return true;
    }

    /** Waits until the next poll, even if the thread is interrupted. */
    private static void pause() {
        boolean interrupted = Thread.interrupted();
        LockSupport.parkNanos(POLL_NANOS);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized OwnerSample sample() {
        return new OwnerSample(changes + ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount(),
                runners.isEmpty() ? 0 : cpuNanos.applyAsLong(runners.peek()));
    }

    private synchronized boolean tryAcquire(Object user) {
        if (owner == null || owner == user) {
            owner = user;
            runners.push(Carrier.ownerOfStack());
            changes++;
            stuck = false;
        }
        return owner == user;
    }

    public synchronized void release() {
        assert owner != null : "the lock is not held";
        runners.remove(Carrier.ownerOfStack());
        if (runners.isEmpty()) {
            owner = null;
        }
        changes++;
        stuck = false;
    }
}
