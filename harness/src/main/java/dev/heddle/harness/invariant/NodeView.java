package dev.heddle.harness.invariant;

import dev.heddle.harness.support.text.Clause;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of one node as plain values, read between two deliveries.
 *
 * <p>Invariants cast it to the richer interface that they need. Reports and traces need only the named fields.
 */
public interface NodeView {
    /** Passes the name and value of each field, always in the same order. Values are read immediately. */
    void fields(BiConsumer<String, Object> field);

    /**
     * Describes a change to a field for explanations, as a clause without its subject.
     *
     * @param removed the elements removed from a list, or the old value
     * @param added the elements added to a list, or the new value
     * @return null for the default wording
     */
    default @Nullable Clause describeChange(String field, List<String> removed, List<String> added) {
        return null;
    }
}
