package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.WorkloadDefinition.FinalCheck;
import dev.heddle.api.WorkloadDefinition.Probe;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The condition that each acknowledged record can be polled after the faults.
 *
 * @param nodes the nodes that perform operations
 */
record LogIsConsumed(List<String> nodes) implements FinalCheck {
    static final String POLL = "poll";

    @Override
    public Optional<Anomaly> unmet(List<Invocation> operations, List<Invocation> probes) {
        Set<Integer> polled = probes.stream().filter(Invocation::isRead)
                .flatMap(poll -> poll.values().stream()).collect(Collectors.toSet());
        return operations.stream()
                .filter(one -> one.isWrite() && one.hasSucceeded() && !polled.contains(one.operation().value()))
                .findFirst().flatMap(
                        append -> Anomaly.of("no poll has returned the record of %s since the faults stopped", append));
    }

    @Override
    public List<Probe> next(List<Invocation> operations, List<Invocation> probes) {
        return nodes.stream().map(node -> new Probe(POLL, node)).toList();
    }
}
