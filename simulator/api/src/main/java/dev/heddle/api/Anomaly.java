package dev.heddle.api;

import java.util.List;
import java.util.Optional;

/**
 * A few operations that no correct system can have performed together.
 *
 * @param format the sentence, with a {@code %s} for each of the first operations
 */
public record Anomaly(String format, List<Invocation> proof) {
    public Anomaly {
        proof = List.copyOf(proof);
    }

    /** Returns an anomaly in the form that a check returns. */
    public static Optional<Anomaly> of(String format, Invocation... proof) {
        return Optional.of(new Anomaly(format, List.of(proof)));
    }
}
