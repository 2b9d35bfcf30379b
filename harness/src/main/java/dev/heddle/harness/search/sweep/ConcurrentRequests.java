package dev.heddle.harness.search.sweep;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The plan for an execution that sends requests at the same time, without faults. Many bugs of services need nothing
 * else, and faults tend to hide them. Bursts of random requests alternate with bursts of one kind.
 */
final class ConcurrentRequests {

    private static final int BURST = 3;
    private static final int MIN_BURSTS = 8;
    /** Separates the random numbers of these requests from those of the surveys. */
    private static final int SEQUENCE = -1;

    private ConcurrentRequests() {}

    /** Returns the plan, or empty for plain actors, whose many random executions overlap commands anyway. */
    static Optional<FaultTrial> plan(SweepContext context) {
        boolean hasProcesses = !context.coordinator().target().declarations().processes().isEmpty();
        if (!hasProcesses || context.maxCommands() < 2) {
            return Optional.empty();
        }
        List<String> kinds = context.settings().workload().catalog().kinds();
        int requests = Math.min(BURST * Math.max(MIN_BURSTS, 2 * kinds.size()), context.settings().maxCommands());
        Map<Integer, String> byPosition = new HashMap<>();
        for (int position = 0; position < requests && !kinds.isEmpty(); position++) {
            int burst = position / BURST;
            if (burst % 2 == 1) {
                byPosition.put(position, kinds.get(burst / 2 % kinds.size()));
            }
        }
        return Optional.of(FaultTrial.withoutFaults(new RequestSequence(SEQUENCE, byPosition, BURST), requests));
    }
}
