package dev.heddle.harness.invariant;

import dev.heddle.harness.support.text.Clause;

/**
 * The identity of a value that a property reads.
 *
 * @param name the name in the description of a violation, such as {@code Cart on n1}
 * @param label the name in a step that changes the value; empty if the field name is sufficient
 * @param node the name of the node that holds the value, or an empty string
 */
public record ReadValue(Clause name, Clause label, String node) {
    /** Returns the identity of a value that has the same name everywhere. */
    public static ReadValue of(Clause name, String node) {
        return new ReadValue(name, name, node);
    }

    /** Returns the identity of one field or entry of this value. */
    public ReadValue part(Object field) {
        return new ReadValue(Clause.of("%s %s", name, field),
                label.isEmpty() ? Clause.value(field) : Clause.of("%s %s", label, field), node);
    }

    /** Returns the most specific value in the name, such as a field or a topic, or else the whole name. */
    public String key() {
        return name.values().stream().reduce((first, second) -> second).orElseGet(name::words);
    }
}
