package dev.heddle.harness.search.trial;

import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.check.Checker;
import dev.heddle.harness.run.routine.Routine;
import dev.heddle.harness.run.routine.RoutineStrategy;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.error.HookError;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The means with which one worker runs the trials of one batch.
 *
 * @param settings the search's settings, with the workload of this worker's target
 * @param seed the search's seed
 */
public record TrialContext(Checker checker, FuzzSettings settings, long seed, Reporter reporter) {
    public Coordinator coordinator() {
        return checker.coordinator();
    }

    public World world() {
        return coordinator().world();
    }

    /** Returns the seed of all planned executions, which therefore begin alike. */
    public long executionSeed() {
        return NodeRandom.seedOfExecution(seed, 0);
    }

    /** Runs an execution that follows a routine. */
    public Outcome run(Function<World, Routine> program) {
        return orFaulty(() -> coordinator().run(executionSeed(), new RoutineStrategy(program), StepListener.NONE));
    }

    /** Runs an execution, and turns an exception in the scenario's own code into its outcome. */
    public static Outcome orFaulty(Supplier<Outcome> execution) {
        try {
            return execution.get();
        } catch (HookError error) {
            return new Outcome.Faulty(error);
        }
    }

    /**
     * Reports the failure or the findings of the last execution, which was the described trial, and keeps its evidence.
     * The status is that of the outcome alone: the caller must know whether the trial has done what it should.
     */
    public TrialStatus conclude(Outcome outcome, String trial) {
        if (outcome instanceof Outcome.Passed) {
            reporter.reportFindings(trial);
        } else {
            reporter.hold(outcome, trial).report();
        }
        reporter.keepEvidence();
        return TrialStatus.of(outcome);
    }
}
