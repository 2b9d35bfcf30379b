package dev.heddle.runner.search;

import dev.heddle.harness.search.SearchProgress;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.TimeBudget;
import dev.heddle.harness.search.plan.random.MissingEvidence;
import dev.heddle.harness.search.trial.SearchPhase;
import dev.heddle.harness.support.text.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The line that shows what a search is doing, and how long it will take. */
final class ProgressLine {
    private final TimeBudget budget;
    private final long maxExecutions;
    private final Function<Tally, MissingEvidence> missing;
    /** The last time at which no trial had run yet. */
    private long trialsBeginNanos;

    ProgressLine(TimeBudget budget, long maxExecutions, Function<Tally, MissingEvidence> missing) {
        this.budget = budget;
        this.maxExecutions = maxExecutions;
        this.missing = missing;
    }

    /** Returns a line such as {@code one fault at each call: 12 of 40 trials, 35 s, about 3 min left}. */
    String of(SearchProgress progress, Tally tally) {
        if (progress.done() == 0) {
            trialsBeginNanos = tally.nanos();
        }
        List<String> parts = new ArrayList<>();
        if (progress.phase().compareTo(SearchPhase.EXPLORING) >= 0) {
            parts.add(Quantity.of(tally.executions(), "execution"));
        }
        if (progress.planned() > 0) {
            String planned = progress.phase() == SearchPhase.COMPARING
                    ? Quantity.of(progress.planned(), "batch", "batches")
                    : Quantity.of(progress.planned(), "trial");
            parts.add(Quantity.of(progress.done()) + " of " + planned);
        }
        parts.add(Quantity.ofTime(tally.nanos()));
        timeLeft(progress, tally).ifPresent(parts::add);
        return nameOf(progress.phase()) + ": " + String.join(", ", parts);
    }

    private static String nameOf(SearchPhase phase) {
        return switch (phase) {
            case STARTING -> "starting";
            case WITHOUT_FAULTS -> "running without faults";
            case COMPARING -> "comparing with serial runs";
            case REQUIRED_FAULTS -> "one fault at each call";
            case UNDER_LOAD -> "faults under load";
            case EXPLORING -> "searching";
            case FINISHING -> "finishing";
        };
    }

    private Optional<String> timeLeft(SearchProgress progress, Tally tally) {
        if (progress.phase() == SearchPhase.FINISHING) {
            return Optional.empty();
        }
        // A default budget has a range: the search ends within it as soon as it has its evidence.
        long leastNanos = Math.max(0, budget.minNanos() - tally.nanos());
        long mostNanos = Math.max(0, budget.maxNanos() - tally.nanos());
        // The trials of the last execution may outlast it.
        boolean isPredictable = tally.executions() > 0 && tally.executions() < maxExecutions;
        long executionsNanos =
                isPredictable ? extrapolate(tally.nanos(), tally.executions(), maxExecutions) : Long.MAX_VALUE;
        if (executionsNanos < leastNanos) {
            return Optional.of(about(executionsNanos));
        }
        if (budget.equals(TimeBudget.UNLIMITED)) {
            return Optional.empty();
        }
        List<String> awaited = leastNanos == mostNanos ? List.of() : missing.apply(tally).awaited();
        if (awaited.isEmpty()) {
            return Optional.of(Quantity.ofTime(leastNanos) + " left");
        }
        boolean isRequired =
                progress.phase() == SearchPhase.REQUIRED_FAULTS || progress.phase() == SearchPhase.COMPARING;
        if (isRequired && progress.done() > 1) {
            long neededNanos = extrapolate(tally.nanos() - trialsBeginNanos, progress.done(), progress.planned());
            return Optional.of(about(Math.max(leastNanos, Math.min(neededNanos, mostNanos))));
        }
        String reason = leastNanos == 0 && tally.executions() > 0 ? " to meet " + awaited.get(0) : "";
        return Optional.of("at most " + Quantity.ofTime(mostNanos) + " left" + reason);
    }

    private static long extrapolate(long spentNanos, long done, long planned) {
        return (long) ((double) spentNanos / done * Math.max(0, planned - done));
    }

    private static String about(long nanos) {
        return "about " + Quantity.ofTime(nanos) + " left";
    }
}
