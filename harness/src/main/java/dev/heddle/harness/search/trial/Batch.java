package dev.heddle.harness.search.trial;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Some trials that one worker runs in a row.
 *
 * @param <T> the type that describes a trial
 * @param player creates the player for one run of this batch
 */
public record Batch<T>(SearchPhase phase, List<T> trials, Function<TrialContext, TrialPlayer<T>> player) {
    public Batch {
        trials = List.copyOf(trials);
    }

    /**
     * Returns a batch with one trial that shares no start.
     *
     * @param run runs a trial, which is the given one or one that follows from it, and reports its failures
     */
    public static <T> Batch<T> of(SearchPhase phase, T trial, BiFunction<TrialContext, T, Attempt<T>> run) {
        return new Batch<>(phase, List.of(trial), context -> (first, queue) -> {
            queue.handIn(run.apply(context, first));
            return Suspects.none();
        });
    }
}
