package dev.heddle.harness.search.load;

import dev.heddle.harness.inject.command.StatedLoad;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Remark.Topic;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.load.LoadVerdict;
import dev.heddle.harness.run.load.LoadWatch;
import dev.heddle.harness.search.serial.ListSweep;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.sweep.Matrix;
import dev.heddle.harness.search.sweep.SweepContext;
import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.world.error.HookError;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One worker's part of the trials under load. A survey shows that the system keeps up without faults, and which
 * services it calls. Each trial then needs an execution of its own, which depends only on the seed and its number.
 */
public final class LoadSweep {
    /** The time for which the survey goes on after the warm-up. */
    private static final Duration SURVEY_TIME = Duration.ofSeconds(45);

    private final SweepContext context;
    private final Coordinator coordinator;
    private final SharedLoadPlan shared;
    private final ListSweep.Observer observer;

    /** The ways in which an execution under load can end. */
    private enum TrialResult {
        PASSED,
        FAILED,
        /** The system has not kept up even without a fault. */
        OVERLOADED,
        UNDECIDED
    }

    public LoadSweep(SweepContext context, SharedLoadPlan shared, ListSweep.Observer observer) {
        this.context = context;
        this.shared = shared;
        this.observer = observer;
        coordinator = context.coordinator();
    }

    /** Returns true if a search with these settings has trials under load. */
    public static boolean appliesTo(FuzzSettings settings) {
        return settings.workload().load().isPresent() && settings.sendsCommands();
    }

    /** Runs the load without faults and makes the plan, unless that has been done. Failures belong to batch 0. */
    public void survey() {
        if (shared.surveyed) {
            return;
        }
        TrialResult result = execute(0, new Disturbance.NoFault(SURVEY_TIME));
        if (result == TrialResult.PASSED) {
            shared.plan = LoadPlan.of(coordinator.world(), context.settings());
        } else if (result == TrialResult.FAILED) {
            remark(new Remark(Topic.OVERLOADED, "the load causes a failure even without a fault, so no fault was"
                    + " tried under it; fix that failure, or lower the load"));
        } else if (result == TrialResult.UNDECIDED) {
            remark(new Remark(Topic.OVERLOADED, "the load has no result even without a fault, because " + obstacle()));
        }
        List<Disturbance> owed = shared.plan.owed();
        for (int number = 0; number < owed.size(); number++) {
            remark(new Remark(Topic.OWED_LOAD_TRIAL, Integer.toString(number), owed.get(number).words()));
        }
        remark(new Remark(Topic.LOAD_SURVEYED, ""));
        shared.surveyed = true;
        observer.executed(Matrix.EMPTY);
    }

    private String obstacle() {
        if (coordinator.world().load().flow().isEmpty()) {
            return "the system did not come up";
        }
        Optional<LoadWatch> judged = coordinator.loadWatch().filter(watch -> watch.result() != LoadWatch.Result.OPEN);
        return judged.map(LoadWatch::reason).orElse("the system was too busy for time to pass; lower the load");
    }

    /** Runs the trial with the given 0-based number, if there is one. */
    public void run(long number) {
        // A joined search may hand this trial to a worker whose survey it has cancelled.
        survey();
        Optional<Disturbance> disturbance = shared.plan.trial(number, context.seed());
        if (disturbance.isEmpty()) {
            return;
        }
        TrialResult result = execute(number, disturbance.get());
        boolean isDone = result != TrialResult.UNDECIDED && !coordinator.world().faultFree();
        remark(new Remark(isDone ? Topic.DONE_LOAD_TRIAL : Topic.UNDECIDED_LOAD_TRIAL, disturbance.get().words()));
        if (result == TrialResult.UNDECIDED && hasMissedDeadline()) {
            // The reference without faults has failed. As an execution of the search, it gets a schedule.
            long beginNanos = coordinator.world().load().flow().orElseThrow().beginNanos();
            execute(number, new Disturbance.NoFault(Duration.ofNanos(coordinator.world().nowNanos() - beginNanos)));
        }
        observer.executed(Matrix.EMPTY);
    }

    private boolean hasMissedDeadline() {
        return coordinator.loadWatch().filter(watch -> watch.result() == LoadWatch.Result.NOT_RECOVERED).isPresent();
    }

    /** Runs an execution under load, and reports what it finds. */
    private TrialResult execute(long number, Disturbance disturbance) {
        String words = "under load, " + disturbance.words();
        try {
            Outcome outcome = play(disturbance);
            return outcome instanceof Outcome.Passed ? judge(number, words) : report(number, outcome, words);
        } catch (HookError error) {
            return report(number, new Outcome.Faulty(error), words);
        }
    }

    private Outcome play(Disturbance disturbance) {
        StatedLoad load = context.settings().workload().load().orElseThrow();
        LoadTrial trial = new LoadTrial(load, disturbance, coordinator.target().recoveryMillis());
        return coordinator.run(NodeRandom.seedOfExecution(context.seed(), 0), trial, StepListener.NONE);
    }

    /** Unlike other findings, a missed recovery ends the search, because further trials would be slow to repeat it. */
    private TrialResult judge(long number, String words) {
        Optional<LoadVerdict> verdict = coordinator.selfChecks().loadVerdict();
        if (verdict.flatMap(LoadVerdict::violation).isPresent()) {
            return report(number, Outcome.Violated.ofLiveness(verdict.get().violation().get()), words);
        }
        coordinator.selfChecks().healthFindings().forEach(finding -> observer.found(number, finding, words));
        if (!coordinator.world().phases().isRecovering()) {
            return TrialResult.UNDECIDED;
        }
        // Without a verdict, the property is skipped, and the load only serves the other properties.
        if (verdict.isEmpty()) {
            return TrialResult.PASSED;
        }
        if (verdict.get().has(Topic.OVERLOADED)) {
            return TrialResult.OVERLOADED;
        }
        return verdict.get().has(Topic.UNDECIDED) ? TrialResult.UNDECIDED : TrialResult.PASSED;
    }

    private TrialResult report(long number, Outcome failure, String words) {
        observer.capture(number, failure, words).report();
        return failure.defect().isPresent() ? TrialResult.UNDECIDED : TrialResult.FAILED;
    }

    private void remark(Remark remark) {
        coordinator.world().port().remark(remark);
    }
}
