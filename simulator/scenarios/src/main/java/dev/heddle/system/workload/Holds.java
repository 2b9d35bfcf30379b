package dev.heddle.system.workload;

import dev.heddle.api.Invocation;
import dev.heddle.api.KeyHistory;
import dev.heddle.api.OperationType.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The locks or permits that a workload's clients may hold. */
final class Holds {
    private Holds() {}

    /** Returns the acquires that have returned without failing, and whose release is not known to have ended them. */
    static List<Invocation> open(List<Invocation> operations) {
        Set<Integer> released = operations.stream().filter(one -> one.role() == Role.RELEASE)
                .filter(one -> one.hasSucceeded() || one.hasFailed()).map(one -> one.operation().expected())
                .collect(Collectors.toSet());
        return operations.stream().filter(one -> one.role() == Role.ACQUIRE && one.hasReply() && !one.hasFailed())
                .filter(acquire -> !released.contains(acquire.operation().value())).toList();
    }

    /** Returns the value of the acquire that a node releases next, or 0. A release that hangs must not block others. */
    static int nextToRelease(KeyHistory history, String node) {
        Map<Integer, Long> attempts = history.operations().stream().filter(one -> one.role() == Role.RELEASE)
                .collect(Collectors.groupingBy(one -> one.operation().expected(), Collectors.counting()));
        return open(history.operations()).stream().filter(acquire -> acquire.node().equals(node))
                .min(Comparator.comparing((Invocation one) -> attempts.getOrDefault(one.operation().value(), 0L))
                        .thenComparingInt(Invocation::succeededAt))
                .map(acquire -> acquire.operation().value()).orElse(0);
    }
}
