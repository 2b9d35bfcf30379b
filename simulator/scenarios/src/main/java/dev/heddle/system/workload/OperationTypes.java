package dev.heddle.system.workload;

import dev.heddle.api.OperationType;
import dev.heddle.api.OperationType.Role;
import dev.heddle.api.RandomSource;
import dev.heddle.harness.world.error.HookError;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The types of operation of a workload. */
record OperationTypes(List<OperationType> all) {
    OperationTypes {
        all = List.copyOf(all);
        if (all.isEmpty() || all.stream().map(OperationType::name).distinct().count() < all.size()) {
            throw HookError.wrong("the workload", "needs at least one type of operation, and a name for each; it has "
                    + all.stream().map(OperationType::name).toList());
        }
    }

    static boolean hasValue(OperationType type) {
        return type.role() == Role.WRITE || type.role() == Role.ACQUIRE;
    }

    static boolean hasExpected(OperationType type) {
        return type.expected().isPresent() || type.role() == Role.RELEASE;
    }

    Optional<OperationType> named(String name) {
        return all.stream().filter(type -> type.name().equals(name)).findFirst();
    }

    Optional<OperationType> firstWith(Role role) {
        return all.stream().filter(type -> type.role() == role).findFirst();
    }

    /** Returns a type that changes the data, if possible without any condition. */
    Optional<OperationType> change() {
        return all.stream().filter(type -> type.role() != Role.READ && type.role() != Role.RELEASE)
                .min(Comparator.comparing(OperationTypes::hasExpected));
    }

    /** Returns true if a write may replace what others have stored. */
    boolean overwrites() {
        return all.stream().anyMatch(type -> type.role() == Role.WRITE && hasExpected(type));
    }

    /** Returns the type of which an operation has to succeed before the safety check has seen anything. */
    OperationType observer() {
        return firstWith(Role.READ).or(() -> firstWith(Role.RELEASE)).orElse(all.getFirst());
    }

    OperationType draw(RandomSource random) {
        double left = all.stream().mapToDouble(OperationType::weight).sum();
        for (OperationType type : all.subList(0, all.size() - 1)) {
            if (random.chance(Math.min(1, type.weight() / left))) {
                return type;
            }
            left -= type.weight();
        }
        return all.getLast();
    }
}
