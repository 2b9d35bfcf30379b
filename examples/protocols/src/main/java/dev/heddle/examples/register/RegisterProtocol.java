package dev.heddle.examples.register;

import dev.heddle.api.Fault;
import dev.heddle.api.Setup;
import java.util.stream.Stream;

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

    /** Returns the faults that the protocol is designed to tolerate. */
    Fault[] faults(Setup setup) {
        return switch (this) {
            case SEQUENCER -> new Fault[] {Fault.CRASH};
            case MAJORITY, DURABLE -> Fault.common(setup);
            case CHECKSUMS ->
                Stream.concat(Stream.of(Fault.common(setup)), Stream.of(Fault.CORRUPT)).toArray(Fault[]::new);
        };
    }

    /** Returns true if the protocol is expected to respond again after all nodes have recovered. */
    boolean survivesRestarts() {
        return this == DURABLE || this == CHECKSUMS;
    }
}
