package dev.heddle.harness.run;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.Optional;

/** The outcome of an execution. */
public sealed interface Outcome {
    /** No invariant was violated. */
    record Passed() implements Outcome {}

    /**
     * An invariant was violated.
     *
     * @param liveness true for a liveness violation, which is detected after the recovery phase and not at a step
     */
    record Violated(Violation violation, boolean liveness) implements Outcome {
        /** Creates the outcome for a violation in the last step. */
        public Violated(Violation violation) {
            this(violation, false);
        }

        /** Returns the outcome for a violation that a recovery phase revealed. */
        public static Violated ofLiveness(Violation violation) {
            return new Violated(violation, true);
        }
    }

    /** A strict replay could not follow its schedule. */
    record Diverged(Divergence divergence) implements Outcome {}

    /** The target did something that cannot be controlled. */
    record Unsupported(UncontrolledBehavior uncontrolled) implements Outcome {}

    /** The scenario's own code threw an exception. */
    record Faulty(HookError error) implements Outcome {}

    /** Returns the known defect from which the violation follows, if this is such a violation. */
    default Optional<KnownDefect> defect() {
        return this instanceof Violated violated ? violated.violation().defect() : Optional.empty();
    }

    /** Returns true if both outcomes have the same type and, for violations, the same failure signature. */
    default boolean sameAs(Outcome other) {
        if (this instanceof Violated mine && other instanceof Violated theirs) {
            return mine.violation().sameSignature(theirs.violation());
        }
        return getClass() == other.getClass();
    }
}
