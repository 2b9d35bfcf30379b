package dev.heddle.system.workload;

import java.util.List;
import java.util.Optional;

/** A condition on one key that a recovery phase must bring about, with the operations that test it. */
interface FinalCheck {
    /** An operation for the node with the given index. Its value is chosen when it is sent. */
    record Probe(String type, int node) {}

    /**
     * Returns the reason why the condition does not hold yet, or empty if it does.
     *
     * @param operations those of the earlier rounds and of this one, apart from its recovery phase
     * @param probes those of the recovery phase
     */
    Optional<Anomaly> unmet(List<Invocation> operations, List<Invocation> probes);

    /** Returns a question, if the condition holds only because some operations have an unknown outcome. */
    default Optional<Anomaly> doubt(List<Invocation> operations, List<Invocation> probes) {
        return Optional.empty();
    }

    /** Returns the operations to send next, while the condition does not hold. */
    List<Probe> next(List<Invocation> operations, List<Invocation> probes);
}
