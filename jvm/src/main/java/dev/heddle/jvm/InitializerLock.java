package dev.heddle.jvm;

import dev.heddle.harness.fuzz.WallClock;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The reentrant lock for running an initializer whose values may turn out to be constants. All simulations must get the
 * same constants, so only one of them holds the lock at a time. The lock covers all classes of a loader, because two
 * simulations could otherwise wait for each other in initializers that form a cycle.
 */
final class InitializerLock {
    private static final Map<ClassLoader, InitializerLock> ALL = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * The time without progress after which a user goes on without this lock. The owner may be waiting for a real lock
     * that this user holds, such as that of a class which the JVM is initializing.
     */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A simulation, a thread outside of all simulations, or null. */
    private Object owner;
    private int initializers;
    private volatile long lastProgressNanos;

    static InitializerLock of(ClassLoader loader) {
        return ALL.computeIfAbsent(loader, unknown -> new InitializerLock());
    }

    /** Waits until no other user is in such an initializer. Returns true if the user has got the lock. */
    boolean acquire(Object user) {
        while (!tryAcquire(user)) {
            if (WallClock.nanos() - lastProgressNanos > PATIENCE_NANOS) {
                return false;
            }
            Thread.yield();
        }
        return true;
    }

    private synchronized boolean tryAcquire(Object user) {
        if (owner == null || owner == user) {
            owner = user;
            initializers++;
            lastProgressNanos = WallClock.nanos();
        }
        return owner == user;
    }

    synchronized void release() {
        owner = --initializers == 0 ? null : owner;
        lastProgressNanos = WallClock.nanos();
    }
}
