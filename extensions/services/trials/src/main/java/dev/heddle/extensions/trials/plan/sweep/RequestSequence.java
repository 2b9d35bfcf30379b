package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One of the sequences of requests that surveys send, and that their trials repeat.
 *
 * @param kinds the kinds of command at some 0-based positions; the other commands are drawn as usual
 * @param burst the number of requests that are sent at the same time
 */
record RequestSequence(int number, Map<Integer, String> kinds, int burst) {

    /** The scenario's listed requests in their own order, as the later ones need the earlier ones. */
    static final RequestSequence LIST = new RequestSequence(Integer.MIN_VALUE, Map.of(), 1);

    boolean isList() {
        return equals(LIST);
    }

    /** Returns the request at a 0-based position, or null if the workload has no more. */
    Workload.@Nullable Draw draw(SweepContext context, int position, int sent) {
        Workload workload = context.settings().workload();
        if (isList()) {
            List<ListedRequest> requests = workload.requestList().requests();
            ListedRequest listed = requests.get(position % requests.size());
            return new Workload.Draw(listed.name(), listed.receivers()::contains);
        }
        Rng rng = rng(context.seed(), position, 0);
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
