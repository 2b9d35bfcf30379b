package dev.heddle.harness.search.trial;

import java.util.List;
import java.util.Optional;

/**
 * The last attempts of an execution that has failed, or has left a property undecided. Any of them may be the cause.
 *
 * @param attempts in the order in which they ran. The last has the status that it gets if it is to blame.
 * @param failure the execution's failure, if it has a schedule
 */
public record Suspects<T>(List<Attempt<T>> attempts, Optional<HeldFailure> failure) {
    public static <T> Suspects<T> none() {
        return new Suspects<>(List.of(), Optional.empty());
    }
}
