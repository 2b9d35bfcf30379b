package dev.heddle.system.service;

import dev.heddle.harness.world.Port;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;

/**
 * The deadlines of open transactions. They cannot be timers, because a timer belongs to a node and pauses with it.
 * Instead, each session enforces all deadlines whenever it could notice a lock: before a command, and while it waits
 * for another transaction.
 */
final class TransactionTimeouts {
    private final Port port;
    private final Map<RemoteSession, Long> deadlineNanos = new LinkedHashMap<>();

    TransactionTimeouts(Port port) {
        this.port = port;
    }

    /**
     * Sets the deadline of a transaction that has just begun.
     *
     * @param timeout zero for no limit
     */
    void start(RemoteSession session, Duration timeout) {
        if (!timeout.isZero()) {
            deadlineNanos.put(session, port.nowNanos() + timeout.toNanos());
        }
    }

    void cancel(RemoteSession session) {
        deadlineNanos.remove(session);
    }

    /** Ends the sessions whose deadlines have passed. */
    void enforce() {
        List<RemoteSession> expired = deadlineNanos.keySet().stream()
                .filter(session -> port.nowNanos() > deadlineNanos.get(session)).toList();
        expired.forEach(session -> session.broken("terminating connection due to transaction timeout", null));
    }

    /**
     * Waits for a lock, and enforces each deadline that passes meanwhile. Returns false if the time is used up.
     *
     * @param wait waits for at most the given milliseconds, and returns true if the lock is free
     */
    boolean await(int millis, IntPredicate wait) {
        int leftMillis = millis;
        do {
            enforce();
            int partMillis = (int) deadlineNanos.values().stream()
                    .mapToLong(nanos -> TimeUnit.NANOSECONDS.toMillis(nanos - port.nowNanos()) + 1)
                    .reduce(leftMillis, Math::min);
            if (wait.test(partMillis)) {
                return true;
            }
            leftMillis -= partMillis;
        } while (leftMillis > 0);
        return false;
    }

    void clear() {
        deadlineNanos.clear();
    }
}
