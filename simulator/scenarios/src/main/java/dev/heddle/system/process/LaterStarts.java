package dev.heddle.system.process;

import dev.heddle.harness.world.error.StartFailure.Effect;
import java.util.HashMap;
import java.util.Map;

/**
 * A comparison of each node's starts with those in earlier executions. Only the time before the first fault counts, so
 * a restart after a crash is left to the properties.
 */
final class LaterStarts {
    /** The further exits that a process may need while its peers start. */
    private static final int EXITS_FOR_PEERS = 2;

    /** The most exits that a node has needed to come up, as when it waits for a peer. This outlives an execution. */
    private final Map<String, Integer> usualExits = new HashMap<>();

    private final Map<String, Integer> exits = new HashMap<>();
    private final int tolerance;

    /** @param hasPeers true if a process may have to wait for another one, which starts at a random time */
    LaterStarts(boolean hasPeers) {
        tolerance = hasPeers ? EXITS_FOR_PEERS : 0;
    }

    /** Records a process that has ended, or is still running at the end of the execution. */
    void add(String name, ProcessHealth health) {
        if (health.isOpen()) {
            usualExits.merge(name, exits.getOrDefault(name, 0), Math::max);
        } else if (health.endedWithoutFault()) {
            exits.merge(name, 1, Integer::sum);
        }
    }

    /** Returns the effect on the search of a node that has not come up in this execution. */
    Effect effectOfFailure(String name) {
        if (!usualExits.containsKey(name)) {
            return Effect.COUNTS;
        }
        boolean keepsExiting = exits.getOrDefault(name, 0) > usualExits.get(name) + tolerance;
        return keepsExiting ? Effect.ENDS_SEARCH : Effect.COUNTS;
    }

    void beginExecution() {
        exits.clear();
    }
}
