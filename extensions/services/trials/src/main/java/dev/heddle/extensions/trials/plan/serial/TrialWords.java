package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;

/** The one-line descriptions of trials. */
final class TrialWords {
    private TrialWords() {}

    static String of(Script script) {
        return switch (script.perturbation()) {
            case Perturbation.Overlap overlap -> overlap.hold()
                    .map(point -> overlap.first().name() + " held " + point.words() + ", during ")
                    .orElse(overlap.first().name() + " at the same time as ") + overlap.second().name();
            case Perturbation.FailedCall failed -> "'" + failed.fault().words() + "' at " + failed.call().words();
            case Perturbation.Restart restart ->
                "a restart after " + restart.send().map(ListedSend::name).orElse("no request");
            case Perturbation.Repetition repetition -> "one more " + repetition.send().name();
            case Perturbation.InOrder _,Perturbation.ProlongedOverlap _,Perturbation.ResentAfter _ ->
                "requests in order";
        };
    }
}
