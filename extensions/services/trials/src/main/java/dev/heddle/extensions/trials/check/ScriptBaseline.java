package dev.heddle.extensions.trials.check;

import dev.heddle.extensions.trials.play.ScriptClient;
import dev.heddle.extensions.trials.play.ScriptRunner;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.Finding.Weight;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.check.Health;
import dev.heddle.harness.run.health.ErrorReply;
import dev.heddle.harness.run.routine.TrialDurations;
import java.util.Optional;
import java.util.function.Supplier;

/** The serial runs that show whether the errors in a script's execution are due to its perturbation. */
record ScriptBaseline(Coordinator coordinator, Script script, Supplier<ReferenceRuns> references)
        implements Health.Baseline {
    @Override
    public Optional<Finding> judge(ErrorReply error) {
        String client = error.occasion().client();
        if (script.perturbation().equals(Perturbation.NONE) && !client.equals(Workload.PROBER)) {
            return Optional.of(error.finding(Weight.FAILURE, "in a serial run without faults"));
        }
        if (!ScriptClient.OF_PAIR.contains(client)) {
            return Optional.empty();
        }
        if (!(script.perturbation() instanceof Perturbation.Overlap overlap)) {
            return Optional.of(error.finding(Weight.QUESTION, "when it is sent again"));
        }
        OverlapError inOverlap =
                new OverlapError(script, overlap, ScriptClient.OF_PAIR.indexOf(client), error.status());
        ReferenceRuns serial = references.get();
        return Optional.of(error.finding(Weight.QUESTION, inOverlap.circumstance(serial::afterFreshStart)));
    }

    @Override
    public Coordinator runWithoutFaults() {
        Coordinator second = coordinator.forReferences();
        // The trial has also waited for retries or for a restart.
        int extraSeconds = 2 * (int) TrialDurations.LATE_START.toSeconds();
        Script.Waits waits = script.waits().withHealing(script.waits().healing() + extraSeconds);
        new ScriptRunner(second).play(coordinator.world().seed(), Script.serial(script.sends(), waits),
                StepListener.NONE);
        return second;
    }
}
