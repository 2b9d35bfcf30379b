package dev.heddle.harness.search.trial;

import java.util.Optional;
import java.util.function.Predicate;

/** The waiting trials of a batch, as a {@link TrialPlayer} sees them. */
public interface TrialQueue<T> {
    /** Returns the next trial that meets a condition, and may follow others in the running execution. */
    Optional<T> peek(Predicate<T> wanted);

    /** Removes a trial that begins. */
    void remove(T trial);

    /** Receives an attempt after which all properties have held, or whose failure has been reported. */
    void complete(Attempt<T> attempt);
}
