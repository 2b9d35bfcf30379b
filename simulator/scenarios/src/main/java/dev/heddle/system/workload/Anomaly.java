package dev.heddle.system.workload;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A few operations that no correct system can have performed together.
 *
 * @param format the sentence, with a {@code %s} for each of the first operations
 */
record Anomaly(String format, List<Invocation> proof) {
    static Optional<Anomaly> of(String format, Invocation... proof) {
        return Optional.of(new Anomaly(format, List.of(proof)));
    }

    Violation asViolation(String invariant, OperationText texts, Cluster cluster) {
        Object[] names = proof.stream().map(one -> describe(one, texts, cluster)).toArray();
        List<String> nodes = proof.stream().map(one -> cluster.name(one.command.node())).toList();
        List<String> values = proof.stream().filter(Invocation::isWrite).map(one -> texts.of(one.operation)).toList();
        Map<Integer, String> byNumber = new TreeMap<>();
        proof.forEach(one -> byNumber.put(one.command.operation(), texts.of(one.operation)));
        return Violation.of(invariant, nodes, format.formatted(names)).with(Evidence.ofOperations(values, byNumber));
    }

    static String describe(Invocation one, OperationText texts, Cluster cluster) {
        String result = one.isRead() && one.hasSucceeded()
                ? OperationText.of(one.values())
                : OperationText.of(one.result);
        return "'" + texts.of(one.operation) + "' on " + cluster.name(one.command.node()) + " (" + result + ")";
    }
}
