package dev.heddle.api;

import java.util.List;
import java.util.Optional;

/**
 * The generator and the checker of a workload, for {@link ClientWorkload#of}. All executions share a definition, so
 * keep state only in the checks that it creates. See docs/reference/workloads.md.
 */
public interface WorkloadDefinition {
    /** Returns the types of operation, from which the clients draw by weight. */
    List<OperationType> types();

    /** Creates the check of one key in one execution. The history grows while the execution runs. */
    ReplyCheck replyCheck(KeyHistory history);

    /**
     * Returns the condition that must come to hold after the faults have ended; none by default.
     *
     * @param nodes the nodes that perform operations, except those that an operator may have removed
     */
    default Optional<FinalCheck> finalCheck(List<String> nodes) {
        return Optional.empty();
    }

    /** A safety check. */
    @FunctionalInterface
    interface ReplyCheck {
        /** Checks the history after the reply to one of its operations. All earlier replies have passed. */
        Optional<Anomaly> afterReply(Invocation replied);
    }

    /** A condition on one key that a recovery phase must bring about, with the operations that test it. */
    interface FinalCheck {
        /**
         * Returns the reason why the condition does not hold yet, or empty if it does.
         *
         * @param operations those of the earlier rounds and of this one, apart from its recovery phase
         * @param probes those of the recovery phase
         */
        Optional<Anomaly> unmet(List<Invocation> operations, List<Invocation> probes);

        /** Returns the operations to send next, while the condition does not hold. */
        List<Probe> next(List<Invocation> operations, List<Invocation> probes);

        /** Returns a question, if the condition holds only because some operations have an unknown outcome. */
        default Optional<Anomaly> doubt(List<Invocation> operations, List<Invocation> probes) {
            return Optional.empty();
        }
    }

    /** An operation for a node in the recovery phase. Its value is chosen when it is sent. */
    record Probe(String type, String node) {}
}
