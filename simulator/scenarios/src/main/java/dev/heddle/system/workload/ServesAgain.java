package dev.heddle.system.workload;

import dev.heddle.api.Anomaly;
import dev.heddle.api.Invocation;
import dev.heddle.api.OperationType;
import dev.heddle.api.OperationType.Role;
import dev.heddle.api.WorkloadDefinition.FinalCheck;
import dev.heddle.api.WorkloadDefinition.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The condition that a write succeeds, and then a read. That read also shows whether earlier writes have survived. A
 * register is read first too, because the write would hide a loss. The holders of a lock release it meanwhile.
 *
 * @param groups some nodes, of which one must serve, for each group
 */
record ServesAgain(OperationTypes types, List<List<String>> groups) implements FinalCheck {
    static final String ID = "serves-again";

    @Override
    public Optional<Anomaly> unmet(List<Invocation> operations, List<Invocation> probes) {
        for (List<String> group : groups) {
            Optional<String> type = awaitedType(group, probes);
            if (type.isPresent()) {
                return Optional.of(lastAttempts(type.get(), group, probes));
            }
        }
        return Optional.empty();
    }

    private static Anomaly lastAttempts(String type, List<String> group, List<Invocation> probes) {
        List<Invocation> attempts = new ArrayList<>();
        for (String node : group) {
            List<Invocation> sent = probes.stream()
                    .filter(one -> one.node().equals(node) && one.operation().type().equals(type)).toList();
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

    private Optional<String> awaitedType(List<String> group, List<Invocation> probes) {
        List<Invocation> served =
                probes.stream().filter(one -> one.hasSucceeded() && group.contains(one.node())).toList();
        List<Invocation> changes = served.stream().filter(one -> !one.isRead() && one.role() != Role.RELEASE).toList();
        Optional<String> read = types.firstWith(Role.READ).map(OperationType::name);
        if (types.overwrites() && read.isPresent() && served.stream().noneMatch(Invocation::isRead)) {
            return read;
        }
        if (changes.isEmpty() && types.change().isPresent()) {
            return types.change().map(OperationType::name);
        }
        boolean hasRead = served.stream().filter(Invocation::isRead)
                .anyMatch(one -> changes.isEmpty() || changes.stream().anyMatch(change -> change.precedes(one)));
        return hasRead ? Optional.empty() : read;
    }

    @Override
    public List<Probe> next(List<Invocation> operations, List<Invocation> probes) {
        List<Probe> next = new ArrayList<>();
        types.firstWith(Role.RELEASE).ifPresent(release -> Holds
                .open(Stream.concat(operations.stream(), probes.stream()).toList())
                .forEach(acquire -> next.add(new Probe(release.name(), acquire.node()))));
        for (List<String> group : groups) {
            awaitedType(group, probes).ifPresent(type -> group.forEach(node -> next.add(new Probe(type, node))));
        }
        return next;
    }
}
