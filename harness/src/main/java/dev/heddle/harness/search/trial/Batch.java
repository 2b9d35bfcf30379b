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

    /** Returns a batch with one trial; see {@link #ofEach}. */
    public static <T> Batch<T> of(SearchPhase phase, T trial, BiFunction<TrialContext, T, Attempt<T>> run) {
        return ofEach(phase, List.of(trial), run);
    }

    /**
     * Returns a batch whose trials share no start.
     *
     * @param run runs one of the given trials, or one that follows from them, and reports its failures
     */
    public static <T> Batch<T> ofEach(SearchPhase phase, List<T> trials, BiFunction<TrialContext, T, Attempt<T>> run) {
        return new Batch<>(phase, trials, context -> (first, queue) -> {
            queue.complete(run.apply(context, first));
            return Suspects.none();
        });
    }
}
