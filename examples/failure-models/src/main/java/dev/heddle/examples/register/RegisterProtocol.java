package dev.heddle.examples.register;

import dev.heddle.harness.fault.Corrupt;
import dev.heddle.harness.fault.Crash;
import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.fault.Recover;
import dev.heddle.harness.schedule.NetworkKind;
import java.util.Set;
import java.util.stream.Collectors;

/** The replication protocols, ordered from the strongest assumptions to the weakest. */
enum RegisterProtocol {
    /** Assumes that all messages arrive, in order. */
    SEQUENCER,
    /** Assumes that crashed nodes do not recover. */
    MAJORITY,
    /** Assumes that synced data survives crashes and that messages are not corrupted. */
    DURABLE,
    /** Assumes that synced data survives crashes. */
    CHECKSUMS;

    /** Returns the faults that the protocol claims to tolerate. */
    Set<FaultKind> tolerates(NetworkKind network) {
        Set<FaultKind> all = Faults.of(network);
        return switch (this) {
            case SEQUENCER -> Set.of(Crash.KIND);
            case MAJORITY -> all.stream().filter(kind -> kind != Recover.KIND).collect(Collectors.toSet());
            case DURABLE -> all;
            case CHECKSUMS -> Faults.with(all, Corrupt.KIND);
        };
    }

    /** Returns true if the protocol claims to answer again after all nodes have recovered. */
    boolean survivesRestarts() {
        return this == DURABLE || this == CHECKSUMS;
    }
}
