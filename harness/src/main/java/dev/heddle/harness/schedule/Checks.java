package dev.heddle.harness.schedule;

import java.util.List;

/**
 * The checks of an execution, as the user selected them.
 *
 * @param invariants ids of the selected invariants; empty for the target's usual ones
 * @param skipped ids of the invariants that are not checked, even if they are selected
 */
public record Checks(List<String> invariants, List<String> skipped) {
    /** The target's usual invariants. */
    public static final Checks DEFAULT = new Checks(List.of(), List.of());

    public Checks {
        invariants = List.copyOf(invariants);
        skipped = List.copyOf(skipped);
    }
}
