package dev.heddle.harness.strategy;

import dev.heddle.harness.fault.Command;
import dev.heddle.harness.invariant.Query;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * Sends the monitors' queries during a fair end: at its beginning, at its end, and evenly in between. A system that is
 * still recovering may lose a query or give a stale answer, so one round is not enough.
 */
final class QueryRounds {
    private static final int LAST_ROUND = 6;

    private final Supplier<List<Query>> open;
    private final long beginNanos;
    private final long endNanos;
    private final Deque<Command> unsent = new ArrayDeque<>();
    private int round;

    QueryRounds(Supplier<List<Query>> open, long beginNanos, long endNanos) {
        this.open = open;
        this.beginNanos = beginNanos;
        this.endNanos = endNanos;
    }

    /** Returns the next command that is due before a time, or null. */
    Command before(long nanos) {
        for (; unsent.isEmpty() && round <= LAST_ROUND && dueNanos() < nanos; round++) {
            for (Query query : open.get()) {
                unsent.add(new Command(query.client(), query.nodes().get(round % query.nodes().size()), query.text()));
            }
        }
        return unsent.poll();
    }

    private long dueNanos() {
        return beginNanos + (endNanos - beginNanos) * round / LAST_ROUND;
    }
}
