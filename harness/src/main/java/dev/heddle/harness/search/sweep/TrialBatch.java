package dev.heddle.harness.search.sweep;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.ExecutionCancelled;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.sweep.Matrix.CellStatus;
import dev.heddle.harness.search.sweep.SweepPlan.Tier;
import dev.heddle.harness.search.sweep.TrialExecution.Attempt;
import dev.heddle.harness.search.sweep.TrialExecution.Pace;
import dev.heddle.harness.search.sweep.TrialExecution.TrialSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * One run of a batch of trials, in as few executions as possible. Sharing an execution is only a filter: any result
 * but a pass is confirmed from a fresh start.
 */
final class TrialBatch {

    private final int number;
    private final SweepContext context;
    private final SharedSweep shared;
    private final SweepPlan plan;
    private final Sweep.Listener listener;
    private final Waiting quick = new Waiting(Pace.QUICK);
    /** The trials that must wait for their own retries, to learn their results and their second faults. */
    private final Waiting retriedLate = new Waiting(Pace.THOROUGH);
    /** The calls whose trials did not work after other trials, such as the filling of a cache. */
    private final Set<Matrix.Row> onlyAfterStart = new HashSet<>();
    /** The calls at which this batch owes a result, and has none yet. */
    private final Set<Matrix.Row> owed = new LinkedHashSet<>();
    private final Set<Matrix.CellId> tried = new HashSet<>();
    private final List<FaultTrial> secondFaults = new ArrayList<>();
    private final List<Outcome> reported = new ArrayList<>();

    TrialBatch(int number, SweepContext context, SharedSweep shared, Sweep.Listener listener) {
        this.number = number;
        this.context = context;
        this.shared = shared;
        this.listener = listener;
        plan = shared.plan.orElseThrow();
    }

    /** Trials that are to run at the same pace. Only those of the first tier among them may begin. */
    private final class Waiting implements TrialSource {
        private final Pace pace;
        private final List<FaultTrial> trials = new ArrayList<>();

        Waiting(Pace pace) {
            this.pace = pace;
        }

        /** Returns the trial that makes the best use of a fresh start. */
        FaultTrial takeFirst() {
            FaultTrial first = find(TrialBatch.this::needsFreshStart).or(() -> find(any -> true)).orElseThrow();
            remove(first);
            return first;
        }

        @Override
        public Optional<FaultTrial> peek(Predicate<FaultTrial> wanted) {
            return listener.wantsMore() ? find(wanted.and(trial -> !needsFreshStart(trial))) : Optional.empty();
        }

        /** Prefers the trials that can share a recovery phase. */
        private Optional<FaultTrial> find(Predicate<FaultTrial> wanted) {
            Tier first = trials.stream().map(plan::tierOf).min(Comparator.naturalOrder()).orElse(Tier.OWED);
            return trials.stream().filter(trial -> plan.tierOf(trial) == first).filter(wanted)
                    .min(Comparator.comparing(FaultTrial::disturbsNodes));
        }

        @Override
        public void remove(FaultTrial trial) {
            trials.remove(trial);
        }

        @Override
        public void ran(FaultTrial trial) {
            shared.trialRan(trial);
        }
    }

    private boolean needsFreshStart(FaultTrial trial) {
        return trial.needsFreshStart() || onlyAfterStart.contains(trial.last().row());
    }

    /** Runs the trials and records their second faults, unless the search ends first. */
    void run(List<FaultTrial> trials) {
        quick.trials.addAll(trials);
        trials.stream().filter(trial -> plan.tierOf(trial) == Tier.OWED).forEach(trial -> owed.add(trial.last().row()));
        while (!isDone() && listener.wantsMore()) {
            Waiting next = retriedLate.trials.isEmpty() ? quick : retriedLate;
            execute(next.takeFirst(), next);
            List<FaultTrial> substitutes = new ArrayList<>(substitutes());
            substitutes.removeAll(quick.trials);
            substitutes.removeAll(retriedLate.trials);
            quick.trials.addAll(0, substitutes);
        }
        if (isDone()) {
            shared.secondFaults.put(number, secondFaults);
        }
    }

    private boolean isDone() {
        return quick.trials.isEmpty() && retriedLate.trials.isEmpty();
    }

    /** Returns another fault for each call at which this batch still owes a result. */
    private List<FaultTrial> substitutes() {
        return owed.stream()
                .flatMap(row -> plan.trialsAt(row).stream().filter(trial -> !tried.contains(trial.id())).limit(1))
                .toList();
    }

    /** Runs a trial from a fresh start, followed by waiting ones. */
    private void execute(FaultTrial first, Waiting waiting) {
        TrialExecution execution = new TrialExecution(context, plan.baseline, waiting.pace, waiting);
        Outcome outcome;
        try {
            outcome = execution.run(located(first));
        } catch (ExecutionCancelled cancelled) {
            if (!execution.judged().isEmpty()) {
                concludeJudged(execution);
            }
            throw cancelled;
        }
        if (outcome instanceof Outcome.Passed) {
            listener.passed(number, execution.words());
            concludeJudged(execution);
            decideSuspects(execution);
        } else {
            Sweep.Capture capture = listener.capture(number, outcome, execution.words());
            concludeJudged(execution);
            blameSuspects(execution, outcome, capture);
        }
    }

    private void concludeJudged(TrialExecution execution) {
        List<Attempt> finished = new ArrayList<>();
        for (Attempt attempt : execution.judged()) {
            if (attempt.retriedLate) {
                retriedLate.trials.add(attempt.trial);
            } else if (attempt.status == CellStatus.PASSED || execution.isFirst(attempt)) {
                finished.add(attempt);
            } else {
                onlyAfterStart.add(attempt.trial.last().row());
                quick.trials.add(attempt.trial);
            }
        }
        conclude(finished);
    }

    /** Handles the trials after which a limit has left a property undecided. A shorter history may be decided. */
    private void decideSuspects(TrialExecution execution) {
        if (execution.suspects().isEmpty()) {
            return;
        }
        if (!execution.isSingleThoroughTrial()) {
            repeatThoroughly(execution.suspects(), () -> false);
            return;
        }
        Attempt only = execution.last();
        if (only.status == CellStatus.PASSED) {
            only.status = CellStatus.UNDECIDED;
        }
        conclude(List.of(only));
    }

    /** Reports the simplest execution with a failure, which is the given one if no trial repeats it. */
    private void blameSuspects(TrialExecution execution, Outcome outcome, Sweep.Capture capture) {
        int known = reported.size();
        BooleanSupplier repeated = () -> reported.stream().skip(known).anyMatch(outcome::sameAs);
        if (outcome instanceof Outcome.Violated && !execution.isSingleThoroughTrial()) {
            repeatThoroughly(execution.suspects(), repeated);
            if (repeated.getAsBoolean()) {
                capture.dismiss();
                return;
            }
            if (!listener.wantsMore()) {
                // Not all suspects have been repeated, so the capture stays open until the search ends.
                return;
            }
        }
        execution.last().status = CellStatus.ofFailure(outcome);
        conclude(List.of(execution.last()));
        reported.add(outcome);
        capture.report();
    }

    /** Repeats trials until a condition holds. The last one goes first, as a failure mostly follows its fault soon. */
    private void repeatThoroughly(List<Attempt> suspects, BooleanSupplier enough) {
        Waiting thorough = new Waiting(Pace.THOROUGH);
        suspects.forEach(attempt -> thorough.trials.add(attempt.trial));
        execute(thorough.trials.remove(suspects.size() - 1), thorough);
        while (!thorough.trials.isEmpty() && !enough.getAsBoolean() && listener.wantsMore()) {
            execute(thorough.takeFirst(), thorough);
        }
        quick.trials.addAll(thorough.trials);
    }

    /** Publishes the cells of finished trials, and those of the second faults that they have revealed. */
    private void conclude(List<Attempt> finished) {
        List<Matrix.Cell> cells = new ArrayList<>();
        for (Attempt attempt : finished) {
            cells.add(attempt.cell());
            tried.add(attempt.trial.id());
            shared.trialRan(attempt.trial);
            if (attempt.status == CellStatus.PASSED || attempt.status == CellStatus.FAILED) {
                owed.remove(attempt.trial.last().row());
            }
            if (attempt.status != CellStatus.FAILED && attempt.trial.faults().size() == 1) {
                List<FaultTrial> found = secondFaultsOf(attempt);
                secondFaults.addAll(found);
                found.forEach(trial -> cells.add(trial.untried()));
            }
        }
        if (number < plan.owedBatches() && substitutes().isEmpty()) {
            context.world().port().remark(Remark.ofBatch(Remark.Topic.SWEPT_BATCH, number));
        }
        listener.executed(new Matrix(cells));
    }

    private List<FaultTrial> secondFaultsOf(Attempt attempt) {
        return attempt.faults.map(phase -> attempt.trial.secondFaults(phase.seen.calls, context)).orElse(List.of());
    }

    /** Returns a trial whose second fault knows its step after a fresh start. That takes a run without it. */
    private FaultTrial located(FaultTrial trial) {
        if (trial.faults().size() == 1 || trial.last().injection().moment() != CallFault.Moment.STEP) {
            return trial;
        }
        TrialExecution execution = new TrialExecution(context, plan.baseline, Pace.THOROUGH, TrialSource.NONE);
        Outcome outcome = execution.run(trial.withoutLast());
        if (!(outcome instanceof Outcome.Passed)) {
            listener.capture(number, outcome, execution.words()).report();
        }
        return secondFaultsOf(execution.last()).stream().filter(other -> other.id().equals(trial.id())).findFirst()
                .orElse(trial.unreachable());
    }
}
