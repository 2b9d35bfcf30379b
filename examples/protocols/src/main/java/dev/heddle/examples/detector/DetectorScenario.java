package dev.heddle.examples.detector;

import static dev.heddle.api.Scenario.nodes;
import static dev.heddle.api.akka.Actors.node;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;

/** Nodes that monitor each other with heartbeats and must eventually stop suspecting live nodes. */
final class DetectorScenario {
    /** The time allowed for recovery: five heartbeat intervals. */
    private static final Duration RECOVERY = Duration.ofSeconds(5);

    Scenario detectors(Setup setup) {
        Patience patience = setup.option("patience",
                "heartbeat timeout: fixed, or increased after each false suspicion", Patience.FIXED);
        boolean grudge = setup.bug("grudge", "a node that was suspected once stays suspected forever");
        var nodes = nodes(setup.nodes(), i -> node("n" + i, n -> grudge
                ? new Grudge(n.name(), n.peers(), patience) : new Detector(n.name(), n.peers(), patience)));
        // Chandra and Toueg, 1996: once all nodes are up and connected, eventually no node is suspected.
        return Scenario.of(nodes)
                .eventually("eventual-accuracy", RECOVERY,
                        s -> nodes.stream().allMatch(node -> s.of(node).suspects().isEmpty()))
                .tolerates(Fault.common(setup));
    }
}
