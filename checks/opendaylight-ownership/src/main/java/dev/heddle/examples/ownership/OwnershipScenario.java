package dev.heddle.examples.ownership;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;

import dev.heddle.api.Scenario;
import java.time.Duration;
import java.util.List;

/**
 * A scenario in which three controllers register and unregister as candidates for a device. Eventually, the device must
 * have one owner if it has a candidate, and no owner otherwise.
 */
final class OwnershipScenario {

    private OwnershipScenario() {}

    static Scenario scenario() {
        return Scenario.processes(3, OdlNode::start)
                .clientsSend("/user/candidate", rng -> rng.oneOf("register", "unregister"))
                .maxCommands(10)
                .eventually("one-owner", Duration.ofMinutes(2), s -> {
                    List<DeviceCandidate> all = s.all(DeviceCandidate.class);
                    long owners = all.stream().filter(DeviceCandidate::isOwner).count();
                    return owners == (all.stream().anyMatch(DeviceCandidate::isCandidate) ? 1 : 0);
                })
                .tolerates(CRASH, PARTITION);
    }
}
