package dev.heddle.examples.opendaylight;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.DELAY;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.PAUSE;
import static dev.heddle.api.Fault.RESET;
import static dev.heddle.api.Scenario.nodes;
import static dev.heddle.api.akka.Actors.node;

import dev.heddle.api.Scenario;
import dev.heddle.api.akka.NodeContext;
import dev.heddle.invariants.raft.RaftInvariants;
import dev.heddle.system.Invariants;
import java.util.HashMap;
import java.util.Map;

/** Three servers of a replicated map built on OpenDaylight's Raft, and clients that write to it. */
public final class OpenDaylightScenario {
    /**
     * Serializes messages between servers, as a real network would. Otherwise, the servers would share log entries,
     * which OpenDaylight mutates.
     */
    private static final String COPIED_MESSAGES = """
            akka.actor {
              serialize-messages = on
              no-serialization-verification-needed-class-prefix = [
                "akka."
                "org.opendaylight.controller.cluster.common."
                "org.opendaylight.controller.cluster.raft.base."
              ]
            }
            """;

    private OpenDaylightScenario() {}

    /** Returns a scenario for the unmodified release. */
    static Scenario released() {
        return scenario(false);
    }

    /** Returns a scenario whose servers ignore votes from earlier terms, so that the search can find other defects. */
    static Scenario oldVotesIgnored() {
        return scenario(true);
    }

    private static Scenario scenario(boolean ignoresOldVotes) {
        var servers = nodes(3, i -> node("n" + i, n -> new ReplicatedMap(n.name(), paths(n), ignoresOldVotes))
                .state(ReplicatedMapView::of));
        return Scenario.of(servers)
                .clientsSend(servers, rng -> new Put(rng.oneOf("a", "b"), rng.number()))
                .check(Invariants.properties(RaftInvariants.all()))
                .tolerates(CRASH, PARTITION, RESET, DELAY, PAUSE)
                .config(COPIED_MESSAGES);
    }

    private static Map<String, String> paths(NodeContext node) {
        Map<String, String> paths = new HashMap<>();
        node.peers().forEach((name, server) -> paths.put(name, server.path().toString()));
        return paths;
    }
}
