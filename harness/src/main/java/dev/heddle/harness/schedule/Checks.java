package dev.heddle.harness.schedule;

import java.util.List;

/**
 * The checks of an execution, as the user selected them.
 *
 * @param invariants ids of the selected invariants; empty for the target's usual ones
 * @param skipped ids of the invariants that are not checked, even if they are selected
 * @param every the number of steps from one check to the next
 */
public record Checks(List<String> invariants, List<String> skipped, int every) {
    /** The target's usual invariants after every step. */
    public static final Checks DEFAULT = new Checks(List.of(), List.of(), 1);

    public Checks {
        invariants = List.copyOf(invariants);
        skipped = List.copyOf(skipped);
    }
}
