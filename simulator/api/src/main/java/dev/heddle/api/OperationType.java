package dev.heddle.api;

import java.util.Optional;
import java.util.function.ToIntBiFunction;

/**
 * A type of {@link Operation} in a {@link WorkloadDefinition}.
 *
 * @param weight the frequency of the type, relative to the others
 * @param expected returns {@link Operation#expected}, given the history and the node that gets the operation
 */
public record OperationType(
        String name, Role role, double weight, Optional<ToIntBiFunction<KeyHistory, String>> expected) {
    /** The roles of operations. */
    public enum Role {
        /** An operation without a value that returns data. */
        READ,
        /** An operation that stores a value which no other one stores. */
        WRITE,
        /** An operation without a value that changes the data. */
        UPDATE,
        /** An operation with a unique value that takes a lock or a permit. Its thread also performs the release. */
        ACQUIRE,
        /** An operation that ends one of its node's acquires. It expects the value of that acquire, or else 0. */
        RELEASE
    }

    /** @throws IllegalArgumentException unless the name is a word in lower case, and the weight is positive */
    public OperationType {
        if (!name.matches("[a-z][a-z-]*")) {
            throw new IllegalArgumentException(
                    "invalid name '" + name + "' for an operation; use a word in lower case, such as next-id");
        }
        if (!(weight > 0 && Double.isFinite(weight))) {
            throw new IllegalArgumentException("the weight of '" + name + "' must be positive, was " + weight);
        }
    }

    public static OperationType of(String name, Role role, double weight) {
        return new OperationType(name, role, weight, Optional.empty());
    }

    /**
     * Returns this type with an argument that is chosen when an operation is sent, such as a consumer's position.
     *
     * @param choice returns a number from 0 to 999,999,999, which must depend only on the history and the node
     */
    public OperationType expecting(ToIntBiFunction<KeyHistory, String> choice) {
        return new OperationType(name, role, weight, Optional.of(choice));
    }
}
