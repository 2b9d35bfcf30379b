package dev.heddle.examples.bugs;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.OUTAGE;

import dev.heddle.api.Scenario;

/**
 * An entity runs on two nodes after several nodes crash simultaneously.
 *
 * <p>The coordinator replicates a shard's location to only some nodes. If all of them crash, the next coordinator
 * starts the shard a second time. The default minimum of five replicas makes a three-node cluster safe, so this
 * scenario lowers the minimum.
 */
final class ForgottenShard {
    private ForgottenShard() {}

    static Scenario scenario() {
        return Doors.scenario(20, 20, "akka.cluster.sharding.distributed-data.majority-min-cap = 1")
                .maxCommands(300)
                .tolerates(CRASH, OUTAGE)
                .weight(dev.heddle.api.EventKind.COMMAND, 6)
                .weight(dev.heddle.api.EventKind.OUTAGE, 0.5)
                .weight(dev.heddle.api.EventKind.RECOVER, 3);
    }
}
