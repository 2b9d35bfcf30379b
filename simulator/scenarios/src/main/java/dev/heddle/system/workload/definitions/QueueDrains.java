package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.WorkloadDefinition.FinalCheck;
import dev.heddle.api.WorkloadDefinition.Probe;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The condition that a queue has been found empty, and has delivered the values that it acknowledged before the
 * recovery phase. Each dequeue with an unknown outcome may have taken one of them.
 *
 * @param nodes the nodes that perform operations
 */
record QueueDrains(List<String> nodes) implements FinalCheck {
    static final String ENQUEUE = "enqueue";
    static final String DEQUEUE = "dequeue";
    /** The dequeues beyond the missing values, for duplicates and for values that were never acknowledged. */
    private static final int SPARE_DEQUEUES = 5;

    @Override
    public Optional<Anomaly> unmet(List<Invocation> operations, List<Invocation> probes) {
        List<Invocation> missing = missing(operations, probes);
        // A dequeue that is under way must not excuse the value that it is about to return.
        long unknown = Stream.concat(operations.stream(), probes.stream().filter(Invocation::hasReply))
                .filter(one -> one.isRead() && (one.isDuplicated() || !(one.hasSucceeded() || one.hasFailed())))
                .count();
        if (missing.size() > unknown) {
            return Anomaly.of("%s was never dequeued; " + missing.size() + " acknowledged in all are missing, and "
                    + unknown + " may have gone to a dequeue with an unknown outcome", missing.get(0));
        }
        boolean wasEmpty =
                probes.stream().anyMatch(one -> one.isRead() && one.hasSucceeded() && one.values().isEmpty());
        return wasEmpty ? Optional.empty()
                : Anomaly.of("no dequeue has found the queue empty since the faults stopped");
    }

    @Override
    public Optional<Anomaly> doubt(List<Invocation> operations, List<Invocation> probes) {
        return missing(operations, probes).stream().findFirst().flatMap(first -> Anomaly.of("%s was lost, or was taken"
                + " by a dequeue with an unknown outcome; return Result.failed if a dequeue certainly took nothing",
                first));
    }

    private static List<Invocation> missing(List<Invocation> operations, List<Invocation> probes) {
        Set<Integer> delivered = Stream.concat(operations.stream(), probes.stream()).filter(Invocation::isRead)
                .flatMap(dequeue -> dequeue.values().stream()).collect(Collectors.toSet());
        return operations.stream()
                .filter(one -> one.isWrite() && one.hasSucceeded() && !delivered.contains(one.operation().value()))
                .toList();
    }

    /** Drains the nodes that serve. The others get enqueues, because an unknown dequeue would excuse a loss. */
    @Override
    public List<Probe> next(List<Invocation> operations, List<Invocation> probes) {
        int count = missing(operations, probes).size() + SPARE_DEQUEUES;
        return nodes.stream().flatMap(node -> nextFor(node, count, probes).stream()).toList();
    }

    private static List<Probe> nextFor(String node, int count, List<Invocation> probes) {
        List<Invocation> sent = probes.stream().filter(one -> one.node().equals(node)).toList();
        Optional<Invocation> lastReplied = sent.stream().filter(Invocation::hasReply).reduce((old, later) -> later);
        if (lastReplied.filter(Invocation::hasSucceeded).isEmpty()) {
            return List.of(new Probe(ENQUEUE, node));
        }
        boolean wasEmpty = lastReplied.get().isRead() && lastReplied.get().values().isEmpty();
        return Collections.nCopies(wasEmpty ? 1 : count, new Probe(DEQUEUE, node));
    }
}
