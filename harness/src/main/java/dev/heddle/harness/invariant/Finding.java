package dev.heddle.harness.invariant;

import dev.heddle.harness.support.secret.Secrets;

/**
 * A violation of a {@link SelfCheck}. It is known only once its execution is over, so it does not end a search.
 *
 * @param difference the exact difference, by which the user can accept this finding and no other
 */
public record Finding(Violation violation, Weight weight, String difference) {
    /** The effect of a finding on the verdict. */
    public enum Weight {
        FAILURE,
        /** The behavior may be intended. */
        WARNING
    }

    public boolean isWarning() {
        return weight == Weight.WARNING;
    }

    /** Returns the line that stands for this finding in a list of accepted failures. */
    public String signature() {
        String line = violation.signature() + (difference.isEmpty() ? "" : ": " + difference);
        return Secrets.mask(line).replaceAll("\\s+", " ").strip();
    }
}
