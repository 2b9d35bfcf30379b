package dev.heddle.harness.run.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a step on the node that ran.
 *
 * @param before the state before the step, or null if the node had never run
 */
public record NodeChange(String node, @Nullable NodeState before, NodeState after) {
    /**
     * A field with a new value.
     *
     * @param before the old value, or null for a new field
     * @param after the new value, or null for a removed field
     */
    public record FieldChange(String field, @Nullable String before, @Nullable String after) {
        /** Returns true if the field had a value before and has a different one now. */
        public boolean replaced() {
            return before != null && after != null;
        }
    }

    /** Returns the fields that changed since they were last read, even if the node was down in between. */
    public List<FieldChange> fields() {
        return between(before == null ? Map.of() : before.fields(), after.fields());
    }

    /** Returns the fields that differ between two states: changed and new ones first, then removed ones. */
    public static List<FieldChange> between(Map<String, String> before, Map<String, String> after) {
        List<FieldChange> changes = new ArrayList<>();
        after.forEach((field, value) -> {
            if (!value.equals(before.get(field))) {
                changes.add(new FieldChange(field, before.get(field), value));
            }
        });
        before.forEach((field, value) -> {
            if (!after.containsKey(field)) {
                changes.add(new FieldChange(field, value, null));
            }
        });
        return changes;
    }
}
