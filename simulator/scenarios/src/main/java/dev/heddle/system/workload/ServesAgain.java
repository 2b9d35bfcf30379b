package dev.heddle.system.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The condition that a write succeeds, and then a read. That read also shows whether earlier writes have survived. A
 * register is read first too, because the write would hide a loss.
 *
 * @param groups the indexes of some nodes, of which one must serve, for each group
 */
record ServesAgain(OperationText texts, List<List<Integer>> groups) implements FinalCheck {
    static final String ID = "serves-again";

    @Override
    public Optional<Anomaly> unmet(List<Invocation> operations, List<Invocation> probes) {
        for (List<Integer> group : groups) {
            Optional<String> type = awaitedType(group, probes);
            if (type.isPresent()) {
                return Optional.of(lastAttempts(type.get(), group, probes));
            }
        }
        return Optional.empty();
    }

    private static Anomaly lastAttempts(String type, List<Integer> group, List<Invocation> probes) {
        List<Invocation> attempts = new ArrayList<>();
        for (int node : group) {
            List<Invocation> sent = probes.stream()
                    .filter(one -> one.command.node() == node && one.operation.type().equals(type)).toList();
            // The very last one may not have had the time for a reply.
            last(sent, Invocation::hasReply).or(() -> sent.stream().findFirst()).ifPresent(attempts::add);
        }
        String list = String.join(", ", attempts.stream().map(attempt -> "%s").toList());
        return new Anomaly("no " + type + " has succeeded since the faults stopped"
                + (attempts.isEmpty() ? "" : ": " + list), attempts);
    }

    private static Optional<Invocation> last(List<Invocation> some, Predicate<Invocation> wanted) {
        return some.stream().filter(wanted).reduce((earlier, later) -> later);
    }

    private Optional<String> awaitedType(List<Integer> group, List<Invocation> probes) {
        List<Invocation> served =
                probes.stream().filter(one -> one.hasSucceeded() && group.contains(one.command.node())).toList();
        List<Invocation> writes = served.stream().filter(Invocation::isWrite).toList();
        boolean overwrites = texts.stores(OperationText.COMPARE_AND_SET);
        if (overwrites && served.stream().noneMatch(Invocation::isRead)) {
            return Optional.of(texts.readType());
        }
        if (writes.isEmpty()) {
            return Optional.of(texts.writeType());
        }
        boolean hasRead = served.stream().filter(Invocation::isRead)
                .anyMatch(read -> writes.stream().anyMatch(write -> write.precedes(read)));
        return hasRead ? Optional.empty() : Optional.of(texts.readType());
    }

    @Override
    public List<Probe> next(List<Invocation> operations, List<Invocation> probes) {
        List<Probe> next = new ArrayList<>();
        for (List<Integer> group : groups) {
            awaitedType(group, probes).ifPresent(type -> group.forEach(node -> next.add(new Probe(type, node))));
        }
        return next;
    }
}
