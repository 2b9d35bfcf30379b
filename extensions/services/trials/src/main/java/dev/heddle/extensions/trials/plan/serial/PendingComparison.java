package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.compare.Comparison;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import java.util.Map;
import java.util.Optional;

/** One script on its way to a decided comparison: its own run, and then those of its references. */
final class PendingComparison {
    private final Script script;
    private final Comparison.Known known;
    private final Map<Script, Transcript> references;
    private Optional<Transcript> transcript = Optional.empty();

    /** @param references the serial runs so far, to which this adds */
    PendingComparison(Script script, Comparison.Known known, Map<Script, Transcript> references) {
        this.script = script;
        this.references = references;
        // A mask that the survey has learned could hide the effect of a repeated read.
        boolean isRepetition = script.perturbation() instanceof Perturbation.Repetition;
        this.known = isRepetition ? new Comparison.Known(known.list(), Masks.BUILT_IN) : known;
    }

    Script script() {
        return script;
    }

    /** Returns the transcript of the script itself, once that has run. */
    Optional<Transcript> transcript() {
        return transcript;
    }

    /** Returns the comparison, unless the script has not run to its end. */
    Optional<Comparison> comparison() {
        return transcript.filter(Transcript::isComplete).map(run -> new Comparison(script, run, known, references));
    }

    /** Returns the script that must run next, or empty if there is nothing more to compare. */
    Optional<Script> nextScript() {
        if (transcript.isEmpty()) {
            return Optional.of(script);
        }
        Optional<Script> next = comparison().flatMap(Comparison::nextReference);
        if (next.filter(PendingComparison::undoesRows).isEmpty()) {
            return next;
        }
        // That could break a service with state in memory, and so must wait for the world of a confirmation.
        references.put(next.get(), Transcript.UNFINISHED);
        return nextScript();
    }

    private static boolean undoesRows(Script reference) {
        return reference.perturbation() instanceof Perturbation.InOrder order
                && order.numbering() == Perturbation.InOrder.Numbering.COUNTERS_ADVANCED;
    }

    /** Receives the transcript of the script that was asked for. */
    void accept(Script played, Transcript run) {
        if (transcript.isEmpty()) {
            transcript = Optional.of(run);
        } else {
            references.put(played, run);
        }
    }
}
