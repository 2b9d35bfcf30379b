package dev.heddle.harness.search.plan.serial;

import dev.heddle.harness.inject.script.ListedSend;
import dev.heddle.harness.inject.script.Perturbation;
import dev.heddle.harness.inject.script.Script;

/** The one-line descriptions of trials. */
final class TrialWords {
    private TrialWords() {}

    static String of(Script script) {
        Perturbation perturbation = script.perturbation();
        if (perturbation instanceof Perturbation.Overlap overlap) {
            return overlap.hold().map(point -> overlap.first().name() + " held " + point.words() + ", during ")
                    .orElse(overlap.first().name() + " at the same time as ") + overlap.second().name();
        } else if (perturbation instanceof Perturbation.FailedCall failed) {
            return "'" + failed.fault().words() + "' at " + failed.call().words();
        } else if (perturbation instanceof Perturbation.Restart restart) {
            return "a restart after " + restart.send().map(ListedSend::name).orElse("no request");
        } else if (perturbation instanceof Perturbation.Repetition repetition) {
            return "one more " + repetition.send().name();
        }
        return "requests in order";
    }
}
