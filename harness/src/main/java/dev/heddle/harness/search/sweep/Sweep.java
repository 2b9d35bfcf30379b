package dev.heddle.harness.search.sweep;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.sweep.Matrix.CellStatus;
import dev.heddle.harness.search.sweep.TrialExecution.Attempt;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One worker's part of the sweep, which makes each distinct call fail once in each tolerated way. See Filibuster
 * (Meiklejohn et al., SoCC 2021) and Rainmaker (Chen et al., NSDI 2023).
 *
 * <p>Surveys without faults record the calls. Their trials are divided into numbered batches: first one at each
 * call that a request causes, and then all others by rank.
 * The calls that a batch causes during recovery are the subject of later batches. Each batch depends only on the seed
 * and its number: a worker that lacks the result of a survey or an earlier batch runs it again.
 */
public final class Sweep {
    private final SweepContext context;
    private final Findings findings;
    private final Listener listener;

    private final List<List<FaultTrial>> batches = new ArrayList<>();
    private final List<FaultTrial> unbatched = new ArrayList<>();
    private final Set<Matrix.CellId> planned = new HashSet<>();
    private Baseline baseline;
    /** The trials that come first, because a pass needs one at each call that a request causes. */
    private List<FaultTrial> owed = List.of();
    /** The number of batches whose second faults have been planned. */
    private int expanded;

    /** The results that the workers in a process share, to avoid repeating work. Thread-safe. */
    public static final class Findings {
        private final Map<Integer, List<FaultTrial>> secondFaults = new ConcurrentHashMap<>();
        private volatile Baseline baseline;
    }

    /** The search that a sweep is part of. */
    public interface Listener {
        /** Returns false if the rest of the current batch is not needed. */
        boolean wantsMore();

        /** Captures the execution that has just failed in the described trial. Returns the action that reports it. */
        Runnable capture(long batch, Outcome outcome, String trial);

        /** Receives the cells that the execution which has just ended decided or discovered. */
        void executed(Matrix cells);
    }

    public Sweep(SweepContext context, Findings findings, Listener listener) {
        this.context = context;
        this.findings = findings;
        this.listener = listener;
    }

    /** Returns true if the settings enable the sweep, and at least one of its faults. */
    public static boolean appliesTo(World world, FuzzSettings settings) {
        return settings.trials() > 0 && world.simulated() && world.options().serverFaults().share() < 1
                && CallFault.moves().anyMatch(settings::enables);
    }

    /**
     * Runs the surveys before the given batch, unless their result is known. Their failures belong to batch 0. Returns
     * false if the search ends first.
     */
    public boolean prepare(long number) {
        if (baseline == null || number == 0) {
            baseline = number == 0 || findings.baseline == null ? survey() : findings.baseline;
            if (baseline == null) {
                return false;
            }
            findings.baseline = baseline;
            owed = firstTrials();
            addTrials(owed);
            addTrials(baseline.trials);
        }
        return true;
    }

    /** Runs the batch with the given 0-based number, if there is one. It must have been prepared. */
    public void run(long number) {
        plan(number);
        if (number < batches.size()) {
            runBatch((int) number);
        }
    }

    /** Records the calls that requests cause. Returns null if the search ends first. */
    private Baseline survey() {
        Baseline recorded = new Baseline();
        SurveyPlan plan = new SurveyPlan(context);
        for (Optional<FaultTrial> next = plan.next(); next.isPresent(); next = plan.next()) {
            if (!listener.wantsMore()) {
                return null;
            }
            FaultTrial survey = next.get();
            runAlone(0, survey, recorded).ifPresent(seen -> recorded.add(seen, survey.sequence(), context));
            plan.completed(context.world());
            listener.executed(new Matrix(recorded.trials.stream().map(FaultTrial::untried).toList()));
        }
        return recorded;
    }

    /** Returns the likeliest trial at each call that a request causes. */
    private List<FaultTrial> firstTrials() {
        return baseline.trials.stream().map(trial -> trial.last().row()).filter(Matrix.Row::causedByRequest).distinct()
                .map(row -> trialsAt(row).get(0)).toList();
    }

    private List<FaultTrial> trialsAt(Matrix.Row row) {
        return baseline.trials.stream().filter(trial -> trial.last().row().equals(row))
                .sorted(Comparator.comparingInt(FaultTrial::rank)).toList();
    }

    /** Returns true if a batch after the given one has a trial that a pass needs. */
    public boolean owesTrialsAfter(long number) {
        return (number + 1) * context.settings().trials() < owed.size();
    }

    private void addTrials(List<FaultTrial> trials) {
        trials.stream().filter(trial -> trial.untried().status() == CellStatus.NOT_TRIED)
                .filter(trial -> planned.add(trial.id()))
                .sorted(Comparator.comparingInt(FaultTrial::rank)).forEach(unbatched::add);
    }

    /** Plans the batches up to the given number, unless the sweep or the search ends before it. */
    private void plan(long number) {
        while (batches.size() <= number) {
            if (!unbatched.isEmpty()) {
                List<FaultTrial> batch = unbatched.subList(0, Math.min(unbatched.size(), context.settings().trials()));
                batches.add(List.copyOf(batch));
                batch.clear();
                continue;
            }
            if (expanded == batches.size() || batches.get(expanded).get(0).faults().size() != 1) {
                return;
            }
            if (!findings.secondFaults.containsKey(expanded)) {
                runBatch(expanded);
            }
            if (!findings.secondFaults.containsKey(expanded)) {
                // The search has ended within that batch.
                return;
            }
            addTrials(findings.secondFaults.get(expanded));
            expanded++;
        }
    }

    /** Runs a batch and records its second faults, unless the search ends first. */
    private void runBatch(int number) {
        Batch batch = new Batch(number);
        List<FaultTrial> waiting = new ArrayList<>(batches.get(number));
        while (!waiting.isEmpty() && listener.wantsMore()) {
            batch.execute(take(waiting, FaultTrial::needsFreshStart).orElseGet(() -> waiting.remove(0)), waiting);
            if (waiting.isEmpty()) {
                waiting.addAll(batch.substitutes());
            }
        }
        if (waiting.isEmpty()) {
            findings.secondFaults.put(number, batch.secondFaults);
        }
    }

    private final class Batch {
        private final int number;
        private final List<FaultTrial> secondFaults = new ArrayList<>();
        private final Set<Matrix.CellId> tried = new HashSet<>();
        private final Set<Matrix.Row> decided = new HashSet<>();

        Batch(int number) {
            this.number = number;
        }

        /** Returns another fault for each call at which this batch owes a result, but has none yet. */
        List<FaultTrial> substitutes() {
            return batches.get(number).stream().filter(owed::contains).map(trial -> trial.last().row())
                    .filter(row -> !decided.contains(row))
                    .flatMap(row -> trialsAt(row).stream().filter(trial -> !tried.contains(trial.id())).limit(1))
                    .toList();
        }

        /**
         * Runs a trial from a fresh start, followed by waiting ones. A later trial that does not pass is repeated
         * alone, because the earlier ones may be irrelevant to its failure, or may have kept it from reaching its call.
         */
        Outcome execute(FaultTrial first, List<FaultTrial> waiting) {
            TrialExecution execution = new TrialExecution(context, baseline, located(first),
                    fits -> listener.wantsMore() ? take(waiting, fits) : Optional.empty());
            Outcome outcome = execution.run();
            Runnable report = capture(number, execution, outcome);
            listener.executed(new Matrix(execution.attempts.stream().flatMap(this::conclude).toList()));
            Attempt last = execution.last();
            boolean repeats = execution.attempts.size() > 1 && last.status != CellStatus.PASSED;
            if (repeats && outcome instanceof Outcome.Passed) {
                execute(last.trial, waiting);
            } else if (!repeats || !(outcome instanceof Outcome.Violated)
                    || !execute(last.trial, List.of()).sameAs(outcome)) {
                report.run();
            }
            return outcome;
        }

        /** Collects the second faults that a finished trial has revealed. Returns their cells and its own. */
        private Stream<Matrix.Cell> conclude(Attempt attempt) {
            List<FaultTrial> found = attempt.status != CellStatus.FAILED && attempt.trial.faults().size() == 1
                    ? attempt.trial.secondFaults(attempt.faults.seen.calls, context) : List.of();
            secondFaults.addAll(found);
            tried.add(attempt.trial.id());
            if (attempt.status == CellStatus.PASSED || attempt.status == CellStatus.FAILED) {
                decided.add(attempt.trial.last().row());
            }
            return Stream.concat(Stream.of(attempt.cell()), found.stream().map(FaultTrial::untried));
        }

        /** Returns a trial whose second fault knows its step after a fresh start. That takes a run without it. */
        private FaultTrial located(FaultTrial trial) {
            if (trial.faults().size() == 1 || trial.last().injection().moment() != CallFault.Moment.STEP) {
                return trial;
            }
            return runAlone(number, trial.withoutLast(), baseline).stream()
                    .flatMap(seen -> trial.withoutLast().secondFaults(seen.calls, context).stream())
                    .filter(other -> other.id().equals(trial.id())).findFirst().orElse(trial.unreachable());
        }
    }

    /** Runs one trial for the sake of its observations. Returns empty if the system cannot even start. */
    private Optional<Observations> runAlone(int batch, FaultTrial trial, Baseline known) {
        TrialExecution execution = new TrialExecution(context, known, trial, any -> Optional.empty());
        capture(batch, execution, execution.run()).run();
        return Optional.ofNullable(execution.last().faults).map(phase -> phase.seen);
    }

    /** Returns the action that reports the failure, if any, of the execution that has just ended. */
    private Runnable capture(int batch, TrialExecution execution, Outcome outcome) {
        return outcome instanceof Outcome.Passed ? () -> {} : listener.capture(batch, outcome, execution.words());
    }

    private static Optional<FaultTrial> take(List<FaultTrial> trials, Predicate<FaultTrial> wanted) {
        Optional<FaultTrial> taken = trials.stream().filter(wanted).findFirst();
        taken.ifPresent(trials::remove);
        return taken;
    }
}
