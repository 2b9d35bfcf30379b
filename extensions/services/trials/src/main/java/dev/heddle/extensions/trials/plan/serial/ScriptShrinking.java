package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.compare.Comparison;
import dev.heddle.extensions.trials.plan.serial.ListTrial.Suspicion;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Finding;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The search for the requests that a suspected failure does not need. With restored rows, this takes a fraction of the
 * time that the minimizer would need.
 */
final class ScriptShrinking {
    private final Finding suspected;
    private final RequestList list;
    private final Function<Script, PendingComparison> comparisonOf;
    private final Deque<PendingComparison> candidates = new ArrayDeque<>();
    private Script shortest;

    /** @param guess a candidate to try before the removals of single requests */
    ScriptShrinking(Suspicion guess, Script original, RequestList list,
            Function<Script, PendingComparison> comparisonOf) {
        this.list = list;
        this.comparisonOf = comparisonOf;
        suspected = guess.finding();
        shortest = original;
        if (!guess.shortest().equals(original)) {
            addCandidates(List.of(guess.shortest()));
        }
        addCandidates(original.reductions());
    }

    private void addCandidates(List<Script> scripts) {
        scripts.stream().filter(script -> script.firstImpossible(list).isEmpty()).map(comparisonOf)
                .forEach(candidates::add);
    }

    Script shortest() {
        return shortest;
    }

    /** Returns the script that must run next, or empty if no candidate is left. */
    Optional<Script> nextScript() {
        while (!candidates.isEmpty()) {
            Optional<Script> next = candidates.element().nextScript();
            if (next.isPresent()) {
                return next;
            }
            PendingComparison decided = candidates.remove();
            if (showsSuspected(decided)) {
                shortest = decided.script();
                candidates.clear();
                addCandidates(shortest.reductions());
            }
        }
        return Optional.empty();
    }

    private boolean showsSuspected(PendingComparison decided) {
        return decided.comparison().flatMap(Comparison::finding).map(Confirmations::kindOf)
                .filter(Confirmations.kindOf(suspected)::equals).isPresent();
    }

    /** Receives the transcript of the script that was asked for. */
    void accept(Script played, Transcript run) {
        candidates.element().accept(played, run);
        if (run.progress() == Transcript.Progress.NO_EFFECT) {
            // The fault may still be pending, and would hit the next candidate.
            candidates.clear();
        }
    }
}
