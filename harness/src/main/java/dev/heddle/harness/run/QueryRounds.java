package dev.heddle.harness.run;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Query;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a goal's queries, which are sent in the second half of the goal's allotted time. Earlier replies could
 * come from a node whose state the recovering system is about to discard. A query may be lost or get a stale reply, so
 * there are several rounds. A goal that {@linkplain Monitor#polls polls} gets many, from the beginning.
 */
final class QueryRounds {
    private static final int LATE_ROUNDS = 4;
    private static final int POLLS = 60;

    private final Supplier<List<Query>> open;
    private final long beginNanos;
    private final long endNanos;
    private final Deque<Command> unsent = new ArrayDeque<>();
    private final int rounds;
    private int round;

    QueryRounds(Supplier<List<Query>> open, long beginNanos, long endNanos, boolean polls) {
        this.open = open;
        this.beginNanos = polls ? beginNanos : beginNanos + (endNanos - beginNanos) / 2;
        this.endNanos = endNanos;
        rounds = polls ? POLLS : LATE_ROUNDS;
    }

    /** Returns the next command that is due before the given time, or null. */
    @Nullable
    Command before(long nanos) {
        for (; unsent.isEmpty() && round < rounds && dueNanos() < nanos; round++) {
            for (Query query : open.get()) {
                List<String> nodes = round == 0 ? query.nodes().subList(0, 1) : query.nodes();
                nodes.forEach(node -> unsent.add(new Command(query.client(), node, query.text())));
            }
        }
        return unsent.poll();
    }

    private long dueNanos() {
        return beginNanos + (endNanos - beginNanos) * round / rounds;
    }
}
