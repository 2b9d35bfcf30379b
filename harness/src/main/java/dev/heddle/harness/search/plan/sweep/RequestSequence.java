package dev.heddle.harness.search.plan.sweep;

import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One of the random sequences of requests that surveys send, and that their trials repeat.
 *
 * @param kinds the kinds of command at some 0-based positions; the other commands are drawn as usual
 * @param burst the number of requests that are sent at the same time
 */
record RequestSequence(int number, Map<Integer, String> kinds, int burst) {

    /** Returns the request at a 0-based position, or null if the workload has no more. */
    Workload.@Nullable Draw draw(SweepContext context, int position, int sent) {
        Workload workload = context.settings().workload();
        Rng rng = rng(context.seed(), position, 0);
        if (workload.isOnlyList()) {
            // A list is sent in its own order, because its later requests need the earlier ones.
            return workload.next(position % workload.requestList().requests().size(), rng);
        }
        if (kinds.containsKey(position)) {
            return workload.catalog().draw(kinds.get(position), () -> workload.next(sent, rng));
        }
        return workload.next(sent, rng);
    }

    /** Returns the random numbers for the request at a 0-based position. */
    Rng rng(long searchSeed, int position, int attempt) {
        return Rng.ofExecution(Mix64.mix(searchSeed + number) + attempt, position);
    }
}
