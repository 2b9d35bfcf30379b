package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.extensions.trials.plan.sweep.TrialExecution.Pace;
import dev.heddle.extensions.trials.plan.sweep.TrialExecution.TrialRun;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.run.ExecutionCancelled;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.trial.Attempt;
import dev.heddle.harness.search.trial.HeldFailure;
import dev.heddle.harness.search.trial.Reporter;
import dev.heddle.harness.search.trial.Sharing;
import dev.heddle.harness.search.trial.Suspects;
import dev.heddle.harness.search.trial.TrialContext;
import dev.heddle.harness.search.trial.TrialPlayer;
import dev.heddle.harness.search.trial.TrialQueue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The player of one batch of the sweep. Each execution is a {@link TrialExecution}. */
final class SweepPlayer implements TrialPlayer<SweepTrial> {
    private final SweepPlanner planner;
    private final long batch;
    private final SweepContext context;
    private final Reporter reporter;
    /** The calls whose trials did not work after other trials, such as the filling of a cache. */
    private final Set<Matrix.Row> onlyAfterStart = new HashSet<>();

    SweepPlayer(SweepPlanner planner, long batch, TrialContext context) {
        this.planner = planner;
        this.batch = batch;
        this.context = SweepContext.of(context);
        reporter = context.reporter();
    }

    @Override
    public Sharing sharingOf(SweepTrial trial) {
        FaultTrial plan = trial.plan();
        boolean needsFreshStart = plan.needsFreshStart() || onlyAfterStart.contains(plan.last().row());
        // Trials at different paces cannot share an execution. The thorough ones follow up on earlier results.
        int offset = trial.pace() == Pace.THOROUGH ? 0 : SweepPlanner.Tier.values().length;
        return new Sharing(needsFreshStart ? Sharing.Position.FIRST : Sharing.Position.ANYWHERE,
                offset + planner.tierOf(plan).ordinal(), plan.disturbsNodes());
    }

    @Override
    public void batchEnded(List<SweepTrial> discoveries) {
        planner.addSecondFaults(batch, discoveries.stream().map(SweepTrial::plan).toList());
    }

    @Override
    public Suspects<SweepTrial> play(SweepTrial first, TrialQueue<SweepTrial> queue) {
        return new SharedStart(first, queue).play();
    }

    /** One execution, with the trials that it takes from the queue. */
    private final class SharedStart implements TrialExecution.TrialSource {
        private final TrialQueue<SweepTrial> queue;
        private final TrialExecution execution;
        /** The trials that have begun, in order. */
        private final List<SweepTrial> begun = new ArrayList<>();

        SharedStart(SweepTrial first, TrialQueue<SweepTrial> queue) {
            this.queue = queue;
            begun.add(first);
            execution = new TrialExecution(context, planner.baseline(), first.pace(), this);
        }

        private Optional<SweepTrial> next(Predicate<FaultTrial> wanted) {
            return queue.peek(trial -> trial.pace() == begun.get(0).pace() && wanted.test(trial.plan()));
        }

        @Override
        public Optional<FaultTrial> take(Predicate<FaultTrial> wanted) {
            Optional<SweepTrial> next = next(wanted);
            next.ifPresent(queue::remove);
            next.ifPresent(begun::add);
            return next.map(SweepTrial::plan);
        }

        @Override
        public boolean has(Predicate<FaultTrial> wanted) {
            return next(wanted).isPresent();
        }

        @Override
        public void ran(TrialRun run) {
            reporter.record(Ledger.of(run.trial.id(), TrialStatus.UNCHECKED));
        }

        Suspects<SweepTrial> play() {
            Outcome outcome = runOrCompleteAndThrow();
            Optional<HeldFailure> failure = Optional.empty();
            if (outcome instanceof Outcome.Passed) {
                reporter.reportFindings(execution.words());
            } else {
                failure = Optional.of(reporter.hold(outcome, execution.words()));
            }
            completeJudged();
            List<Attempt<SweepTrial>> suspects = new ArrayList<>();
            for (TrialRun run : execution.suspects()) {
                SweepTrial trial = begun.get(execution.judged().size() + suspects.size());
                Attempt<SweepTrial> attempt = attemptOf(trial, run, statusOfSuspect(run, outcome));
                suspects.add(
                        execution.isSingleThoroughTrial() ? attempt : attempt.repeatableAs(trial.at(Pace.THOROUGH)));
            }
            return new Suspects<>(suspects, failure);
        }

        private Outcome runOrCompleteAndThrow() {
            FaultTrial first = located(begun.get(0).plan());
            try {
                return execution.run(first);
            } catch (ExecutionCancelled cancelled) {
                if (!execution.judged().isEmpty()) {
                    completeJudged();
                }
                throw cancelled;
            }
        }

        private void completeJudged() {
            reporter.keepEvidence();
            for (int position = 0; position < execution.judged().size(); position++) {
                queue.complete(judged(begun.get(position), execution.judged().get(position), position == 0));
            }
        }
    }

    private static TrialStatus statusOfSuspect(TrialRun run, Outcome outcome) {
        if (!(outcome instanceof Outcome.Passed)) {
            return TrialStatus.of(outcome);
        }
        return run.status == TrialStatus.PASSED ? TrialStatus.UNDECIDED : run.status;
    }

    private Attempt<SweepTrial> judged(SweepTrial trial, TrialRun run, boolean wasFirst) {
        if (run.retriedLate) {
            // The trial must wait for its own retry, to learn its result and its second faults.
            return Attempt.of(trial, TrialStatus.UNCHECKED).followedBy(List.of(trial.at(Pace.THOROUGH)));
        }
        Attempt<SweepTrial> attempt = attemptOf(trial, run, run.status);
        if (wasFirst) {
            return attempt;
        }
        if (run.status != TrialStatus.PASSED) {
            onlyAfterStart.add(trial.plan().last().row());
        }
        return attempt.repeatableAs(trial.at(Pace.QUICK));
    }

    private Attempt<SweepTrial> attemptOf(SweepTrial trial, TrialRun run, TrialStatus status) {
        boolean hasSecondFaults = status != TrialStatus.FAILED && trial.plan().faults().size() == 1;
        List<FaultTrial> secondFaults = hasSecondFaults ? secondFaultsOf(run) : List.of();
        List<SweepTrial> substitute = status.isDecided() ? List.of() : planner.substituteFor(trial).stream().toList();
        return Attempt.of(trial, status).recording(run.entryWith(status).plus(FaultTrial.untried(secondFaults)))
                .followedBy(substitute).discovering(secondFaults.stream().map(planner::trialOf).toList());
    }

    private List<FaultTrial> secondFaultsOf(TrialRun run) {
        return run.faults.map(phase -> run.trial.secondFaults(phase.seen.calls, context)).orElse(List.of());
    }

    /** Returns a trial whose second fault knows its step after a fresh start. That takes a run without it. */
    private FaultTrial located(FaultTrial trial) {
        if (trial.faults().size() == 1 || trial.last().injection().moment() != CallFault.Moment.STEP) {
            return trial;
        }
        TrialExecution execution = TrialExecution.alone(context, planner.baseline());
        Outcome outcome = execution.run(trial.withoutLast());
        if (!(outcome instanceof Outcome.Passed)) {
            reporter.hold(outcome, execution.words()).report();
        }
        return secondFaultsOf(execution.last()).stream().filter(other -> other.id().equals(trial.id())).findFirst()
                .orElse(trial.unreachable());
    }
}
