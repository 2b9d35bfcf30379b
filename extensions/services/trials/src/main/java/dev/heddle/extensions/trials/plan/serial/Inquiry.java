package dev.heddle.extensions.trials.plan.serial;

import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.trial.Attempt;
import java.util.Optional;

/** The first run of a {@link ListTrial}. It asks for one script after another, and does not care how they are run. */
interface Inquiry {
    /** Returns the script that must run next, or empty if the result is known. */
    Optional<Script> nextScript();

    /** Receives the transcript of the script that was asked for. */
    void accept(Script script, Transcript transcript);

    /** Returns the result. No script may be missing. */
    Attempt<ListTrial> result();

    /** The inquiry of a probe, which needs only its own script. */
    record OfProbe(ListTrial.Probe probe, ResetTrust trust) implements Inquiry {
        @Override
        public Optional<Script> nextScript() {
            return trust.references.containsKey(probe.script()) ? Optional.empty() : Optional.of(probe.script());
        }

        @Override
        public void accept(Script script, Transcript transcript) {
            trust.references.put(script, transcript);
        }

        @Override
        public Attempt<ListTrial> result() {
            return Attempt.<ListTrial>of(probe, TrialStatus.PASSED)
                    .followedBy(probe.followUps().apply(trust.references.get(probe.script())));
        }
    }
}
