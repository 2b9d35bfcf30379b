package dev.heddle.harness.schedule;

import java.util.List;

/**
 * The checks that the user selected for an execution.
 *
 * @param invariants ids of the selected invariants; empty for the target's defaults
 * @param skipped ids of the invariants that are not checked, even if they are selected
 * @param goesPast the signatures of the violations that the execution goes past
 */
public record Checks(List<String> invariants, List<String> skipped, List<String> goesPast) {
    /** The target's default invariants. */
    public static final Checks DEFAULT = new Checks(List.of(), List.of(), List.of());

    public Checks {
        invariants = List.copyOf(invariants);
        skipped = List.copyOf(skipped);
        goesPast = List.copyOf(goesPast);
    }

    public Checks goingPast(List<String> signatures) {
        return new Checks(invariants, skipped, signatures);
    }
}
