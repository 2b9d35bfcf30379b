package dev.heddle.harness.invariant;

import dev.heddle.harness.support.secret.Secrets;
import java.util.function.Predicate;

/**
 * A violation that ends neither its execution nor its search: that of a {@link SelfCheck}, which is known only once
 * the execution is over, a question, or one that a known defect excuses.
 *
 * @param difference the exact difference, by which the user can accept this finding and no other
 * @param topic the words by which the user accepts a question in place of its kind and its difference, because it
 *     arises with many values and in many trials; or an empty string
 */
public record Finding(Violation violation, Weight weight, String difference, String topic) {

    /** Creates a finding without a topic. */
    public Finding(Violation violation, Weight weight, String difference) {
        this(violation, weight, difference, "");
    }

    /** Returns this finding without its topic, so that its signature covers only its exact difference. */
    public Finding exactly() {
        return new Finding(violation, weight, difference);
    }

    /** Returns this finding in the form in which the user has accepted it, if so: by its topic, or {@link #exactly}. */
    public Finding asAccepted(Predicate<Finding> isAccepted) {
        return !isAccepted.test(this) && isAccepted.test(exactly()) ? exactly() : this;
    }
    /** The effect of a finding on the verdict. */
    public enum Weight {
        /** No correct program does this. */
        FAILURE,
        /** A correct program might do this, so the search does not pass until the user has accepted it. */
        QUESTION,
        /** A known defect breaks a built-in property that the platform does not promise. */
        EXCUSED
    }

    /** Returns true for a question, and for an excused violation. */
    public boolean isWarning() {
        return weight != Weight.FAILURE;
    }

    /** Returns the remark by which a replay that goes past this excused violation names it. */
    public Remark asExcuse() {
        return new Remark(Remark.Topic.EXCUSED,
                "excused by the " + violation.defect().orElseThrow().signature() + ": " + violation.detail());
    }

    /** Returns the line that stands for this finding in a list of accepted failures. */
    public String signature() {
        if (violation.defect().isPresent()) {
            KnownDefect defect = violation.defect().get();
            return weight == Weight.EXCUSED ? defect.excusedSignature() : defect.signature();
        }
        String exact = violation.signature() + (difference.isEmpty() ? "" : ": " + difference);
        String line = topic.isEmpty() ? exact : violation.invariant() + " " + topic;
        return Secrets.mask(line).replaceAll("\\s+", " ").strip();
    }
}
