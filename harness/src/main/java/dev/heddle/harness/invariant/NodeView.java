package dev.heddle.harness.invariant;

import dev.heddle.harness.log.Clause;
import dev.heddle.harness.schedule.ObjectText;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The state of one node as plain values, read between two deliveries.
 *
 * <p>Invariants cast it to the richer interface that they need. Reports and traces need only the named fields.
 */
public interface NodeView {
    /** Passes the name and value of each field, always in the same order. Values are read immediately. */
    void fields(BiConsumer<String, Object> field);

    /**
     * Returns the mode of the node for coverage counts, one of a few words such as {@code Candidate}, or null. By
     * default the first field with an enum value.
     */
    default String mode() {
        String[] first = {null};
        fields((name, value) -> {
            if (first[0] == null && value instanceof Enum<?>) {
                first[0] = ObjectText.of(value);
            }
        });
        return first[0];
    }

    /**
     * Describes a change of a field for stories, as a clause without its subject.
     *
     * @param removed the elements that a list has lost, or the former value
     * @param added the elements that a list has gained, or the new value
     * @return null for the usual words
     */
    default Clause describeChange(String field, List<String> removed, List<String> added) {
        return null;
    }
}
