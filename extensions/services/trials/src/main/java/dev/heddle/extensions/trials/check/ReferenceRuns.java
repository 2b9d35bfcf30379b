package dev.heddle.extensions.trials.check;

import dev.heddle.extensions.trials.compare.Comparison;
import dev.heddle.extensions.trials.outcome.Masks;
import dev.heddle.extensions.trials.play.Exchange;
import dev.heddle.extensions.trials.play.ScriptPlayer;
import dev.heddle.extensions.trials.play.ScriptRunner;
import dev.heddle.extensions.trials.play.Transcript;
import dev.heddle.extensions.trials.script.Perturbation;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.support.random.Mix64;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The serial runs with which an execution is compared. They happen in a second world, so that the execution itself can
 * still be read.
 *
 * @param fresh the runs from a fresh start so far, which depend only on their scripts and the seed
 */
record ReferenceRuns(Coordinator coordinator, Map<Script, Transcript> fresh) {

    /** Returns the decided comparison of a complete run. */
    Comparison compare(Script script, Transcript trial) {
        boolean hasOneSetup = script.stateless() && !(script.perturbation() instanceof Perturbation.Restart);
        if (!hasOneSetup) {
            return afterFreshStarts(script, trial);
        }
        return afterOneStart(script, trial).orElseGet(() -> afterFreshStarts(script, trial));
    }

    private Comparison comparison(Script script, Transcript trial, Map<Script, Transcript> runs) {
        RequestList list = coordinator.target().workload().requestList();
        return new Comparison(script, trial, new Comparison.Known(list, Masks.BUILT_IN), runs);
    }

    private Comparison afterFreshStarts(Script script, Transcript trial) {
        Comparison comparison = comparison(script, trial, fresh);
        for (Optional<Script> next = comparison.nextReference(); next.isPresent(); next = comparison.nextReference()) {
            afterFreshStart(next.get());
        }
        return comparison;
    }

    /** Returns the transcript of a serial script, and runs the script unless that has been done. */
    Transcript afterFreshStart(Script script) {
        if (!fresh.containsKey(script)) {
            ScriptRunner second = new ScriptRunner(coordinator.forReferences());
            long seed = coordinator.world().seed();
            int variation = script.waits().variation().seed();
            second.play(variation == 0 ? seed : Mix64.mix(seed, variation), script, StepListener.NONE);
            fresh.put(script, second.transcript().orElse(Transcript.UNFINISHED));
        }
        return fresh.get(script);
    }

    /**
     * Runs all references after one start, and restores the rows between them. Returns empty if that would accept the
     * trial only with learned masks: the service may have gained state in memory since the script was written, and
     * fresh starts must decide.
     */
    private Optional<Comparison> afterOneStart(Script script, Transcript trial) {
        Map<Script, Transcript> runs = new HashMap<>();
        Comparison comparison = comparison(script, trial, runs);
        if (comparison.nextReference().isPresent()) {
            new ScriptRunner(coordinator.forReferences()).runWithoutSchedule(coordinator.world().seed(),
                    player -> player.afterStartup(script.waits(), () -> playAll(player, script, comparison, runs)));
        }
        if (comparison.nextReference().isPresent()) {
            return Optional.empty();
        }
        if (comparison.finding().isPresent()) {
            return Optional.of(comparison);
        }
        boolean passesWithoutMasks = comparison.obstacle().isEmpty() && comparison.masks().names().isEmpty();
        return passesWithoutMasks ? Optional.of(comparison) : Optional.empty();
    }

    private static Routine playAll(
            ScriptPlayer player, Script script, Comparison comparison, Map<Script, Transcript> runs) {
        List<Exchange> setup = new ArrayList<>();
        return Routine.of(player.setUp(script.setup(), script.waits(), setup::add), Routine.later(() -> {
            BooleanSupplier restore = player.client().checkpoint().orElse(() -> false);
            return Routine.whileAny(() -> {
                Optional<Script> next = comparison.nextReference();
                if (next.isEmpty()) {
                    return Optional.empty();
                }
                boolean isRestored = runs.isEmpty() || restore.getAsBoolean();
                if (!isRestored) {
                    return Optional.empty();
                }
                Script reference = next.get();
                return Optional.of(player.perturb(
                        reference, setup, player.client()::startingState, run -> runs.put(reference, run)));
            });
        }));
    }
}
