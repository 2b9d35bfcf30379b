package dev.heddle.extensions.trials.data;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.world.delivery.ClientRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A service whose data is part of the outcome of requests. It registers itself with the {@code ServiceCalls}. */
public interface OutcomeSource {
    /** Returns the committed data. This takes no simulated time. */
    List<Fact> facts(StoredPayloads payloads);

    /** Saves the data. Returns the action that restores it and returns true, or empty if that is not possible. */
    Optional<BooleanSupplier> checkpoint();

    /**
     * Makes each sequence skip some values, unless it would run out. The sequences skip different amounts, so that the
     * values of one are not mistaken for those of another.
     */
    default void advanceSequences() {}

    /** Returns the method of each call by a request that may have had an effect which the facts do not show. */
    default List<String> stubCalls(ClientRequest request) {
        return List.of();
    }

    /** Returns the effects that may have been left out of the facts so far. */
    default List<Leniency> leniencies() {
        return List.of();
    }
}
