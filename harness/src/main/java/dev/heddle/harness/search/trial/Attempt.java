package dev.heddle.harness.search.trial;

import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.TrialStatus;
import java.util.List;
import java.util.Optional;

/**
 * One run of a trial.
 *
 * @param repetition the trial that can confirm the status from a fresh start; empty if a fresh start would show
 *     nothing new
 * @param results these take effect only if the attempt counts
 */
public record Attempt<T>(T trial, TrialStatus status, Optional<T> repetition, Results<T> results) {
    /**
     * The consequences of an attempt.
     *
     * @param followUps the trials that this batch must run next
     * @param discoveries the trials for later batches
     */
    public record Results<T>(Ledger entries, List<T> followUps, List<T> discoveries) {}

    /** Returns an attempt that needs no repetition, and has no consequences. */
    public static <T> Attempt<T> of(T trial, TrialStatus status) {
        return new Attempt<>(trial, status, Optional.empty(), new Results<>(Ledger.EMPTY, List.of(), List.of()));
    }

    public Attempt<T> repeatableAs(T fromFreshStart) {
        return new Attempt<>(trial, status, Optional.of(fromFreshStart), results);
    }

    /** Returns this attempt with further entries for the ledger. */
    public Attempt<T> recording(Ledger entries) {
        return with(new Results<>(results.entries.plus(entries), results.followUps, results.discoveries));
    }

    public Attempt<T> followedBy(List<? extends T> trials) {
        return with(new Results<>(results.entries, List.copyOf(trials), results.discoveries));
    }

    public Attempt<T> discovering(List<? extends T> trials) {
        return with(new Results<>(results.entries, results.followUps, List.copyOf(trials)));
    }

    private Attempt<T> with(Results<T> other) {
        return new Attempt<>(trial, status, repetition, other);
    }
}
