package dev.heddle.system.workload.definitions;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.WorkloadDefinition.FinalCheck;
import dev.heddle.api.WorkloadDefinition.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The condition that the latest reads of all nodes agree on the values from before the recovery phase, and have the
 * acknowledged ones.
 *
 * @param noun the name of the data in messages
 * @param nodes the nodes that perform operations
 */
record SetConverges(String noun, List<String> nodes) implements FinalCheck {
    static final String READ = "read";

    static FinalCheck ofSet(List<String> nodes) {
        return new SetConverges("set", nodes);
    }

    static FinalCheck ofList(List<String> nodes) {
        return new SetConverges("list", nodes);
    }

    @Override
    public Optional<Anomaly> unmet(List<Invocation> operations, List<Invocation> probes) {
        List<Invocation> reads = new ArrayList<>();
        for (String node : nodes) {
            List<Invocation> sent =
                    probes.stream().filter(one -> one.isRead() && one.node().equals(node)).toList();
            Optional<Invocation> latest = sent.stream().filter(Invocation::hasSucceeded).reduce((old, later) -> later);
            if (latest.isEmpty()) {
                return sent.isEmpty()
                        ? Anomaly.of("the " + noun + " was not read after the faults")
                        : Anomaly.of("no read like %s has succeeded since the faults stopped", sent.get(0));
            }
            reads.add(latest.get());
        }
        return operations.stream().filter(Invocation::isWrite).flatMap(add -> check(add, reads).stream()).findFirst();
    }

    private static Optional<Anomaly> check(Invocation add, List<Invocation> reads) {
        int value = add.operation().value();
        Optional<Invocation> lacking = reads.stream().filter(read -> !read.values().contains(value)).findFirst();
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        if (add.hasSucceeded()) {
            return Anomaly.of("%s still lacks the value of %s", lacking.get(), add);
        }
        return reads.stream().filter(read -> read.values().contains(value)).findFirst()
                .flatMap(other -> Anomaly.of("%s still lacks the value of %s, but %s has it", lacking.get(), add,
                        other));
    }

    @Override
    public List<Probe> next(List<Invocation> operations, List<Invocation> probes) {
        return nodes.stream().map(node -> new Probe(READ, node)).toList();
    }
}
