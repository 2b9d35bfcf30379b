package dev.heddle.harness.invariant;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.StableText;
import java.util.List;
import java.util.Map;

/**
 * The facts behind a violation's description. An explanation selects the steps that relate to these facts.
 *
 * @param values the names of the fields and the values that show the violation
 * @param subjects the values that were lost, duplicated or otherwise mishandled
 * @param operation the number of the client's operation that has no reply, or -1
 * @param identifiers further names that distinguish one bug from another, but select no steps
 * @param differences a sentence for each reference, which says how the outcome differs from it
 * @param proof the texts of the few operations of a workload that show the violation, by their numbers
 * @param hasKindFromLog true if the violation's kind is only an error that the system has logged
 */
public record Evidence(List<String> values, List<String> subjects, int operation, List<String> identifiers,
        List<String> differences, Map<Integer, String> proof, boolean hasKindFromLog) {
    public static final Evidence NONE = new Evidence(List.of(), List.of(), -1);

    public Evidence {
        values = values.stream().map(StableText::of).map(Secrets::mask).toList();
        subjects = subjects.stream().map(Secrets::mask).toList();
        identifiers = identifiers.stream().map(StableText::of).map(Secrets::mask).toList();
        differences = differences.stream().map(Secrets::mask).toList();
    }

    public Evidence(List<String> values, List<String> subjects, int operation) {
        this(values, subjects, operation, List.of(), List.of(), Map.of(), false);
    }

    /**
     * Returns the evidence of an outcome that differs from its references.
     *
     * @param places the tables, reads and other sources that differ
     */
    public static Evidence ofDifferences(List<String> places, List<String> sentences) {
        return new Evidence(places, List.of(), -1, List.of(), sentences, Map.of(), false);
    }

    /** Returns the evidence of some operations that cannot have happened together. */
    public static Evidence ofOperations(List<String> values, Map<Integer, String> proof) {
        int last = proof.keySet().stream().max(Integer::compare).orElse(-1);
        return new Evidence(values, List.of(), last, List.of(), List.of(), proof, false);
    }

    Evidence withKindFromLog() {
        return new Evidence(values, subjects, operation, identifiers, differences, proof, true);
    }

    /** Returns the values and subjects of a description. */
    public static Evidence in(Clause description) {
        return new Evidence(description.values(), description.subjects(), -1);
    }

    /** Returns true if a name or value occurs within one of the values. */
    public boolean mentions(String part) {
        return values.stream().anyMatch(value -> value.contains(part));
    }
}
