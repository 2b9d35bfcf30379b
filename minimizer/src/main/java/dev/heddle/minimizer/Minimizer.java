package dev.heddle.minimizer;

import dev.heddle.harness.failure.UncontrolledException;
import dev.heddle.harness.fuzz.WallClock;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.minimizer.Descent.Result;
import dev.heddle.minimizer.Minimized.Ending;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A minimizer that shrinks schedules while preserving their violation.
 *
 * <ol>
 *   <li>Replays the schedule twice, to be sure that its violation is repeatable.
 *   <li>Shrinks it several times, with the candidates in different orders ({@link Descent}). Optionally also shrinks
 *       other executions with the same violation.
 *   <li>Escapes local minima through random changes, until they stop helping ({@link Exploration}).
 *   <li>Makes the result easier to read, and checks that no single event can be removed.
 * </ol>
 *
 * <p>The result does not depend on the number of workers.
 */
public final class Minimizer {
    private static final int DESCENTS = 4;
    private static final int BRIEF_DESCENTS = 2;
    private static final int OTHER_EXECUTIONS = 4;
    /**
     * Converts the replay count in the options to a {@link Budget}. A quick search gets 38 replays at the highest cost.
     */
    private static final long STEPS_PER_REPLAY = 5_000;

    /**
     * The number of random attempts at finding each alternative execution. For long executions, this is multiplied by
     * {@link Size#effort}.
     */
    private static final int USUAL_ATTEMPTS = 64;
    private static final int MAX_EFFORT = 16;
    /**
     * The smallest cluster to search. In a smaller one, any node failure breaks the quorum, which alone may cause a
     * violation.
     */
    private static final int MIN_CLUSTER = 3;

    private final Supplier<? extends Experiment> experiments;
    private final Function<Execution, Plan> plans;
    private final MinimizerOptions options;
    private final MinimizerListener listener;
    private final Budget budget;
    private boolean oneMinimal;
    private String activity = "start";

    /**
     * @param experiments creates an experiment for each worker, on the worker's thread, and a new one for each replay
     *     that confirms a result
     * @param plans returns the passes for the execution of the given schedule
     */
    public Minimizer(
            Supplier<? extends Experiment> experiments, Function<Execution, Plan> plans, MinimizerOptions options,
            MinimizerListener listener) {
        this(experiments, plans, options, listener, WallClock::nanos);
    }

    Minimizer(
            Supplier<? extends Experiment> experiments, Function<Execution, Plan> plans, MinimizerOptions options,
            MinimizerListener listener, LongSupplier clock) {
        this.experiments = experiments;
        this.plans = plans;
        this.options = options;
        this.listener = listener;
        budget = new Budget(clock, options.timeNanos(), options.replays() * STEPS_PER_REPLAY);
    }

    /**
     * Minimizes a schedule. If the time limit is reached, the result is not replayed again; the caller must verify it.
     *
     * @throws UnreliableException if the schedule does not reproduce the violation every time
     * @throws UncontrolledException if the target's behavior is uncontrolled in the schedule or in the result
     */
    public Minimized run(Schedule schedule) {
        long startNanos = budget.nanos();
        Execution start = reproduce(schedule);
        budget.reached(start);
        Plan plan = plans.apply(start);
        Execution result;
        WorkerPool workers = new WorkerPool(experiments, options.jobs(), this::tick);
        try (workers) {
            List<Execution> shrunk = shrink(workers, plan, start);
            boolean brief = options.brief() || Budget.cost(start) > 0;
            result = tidy(workers, plan, brief ? shrunk.get(0) : explore(workers, plan, shrunk));
        }
        // Confirming the result starts the target twice, which takes seconds for a cluster.
        if (budget.ending() != Ending.TIME) {
            confirm(result);
        }
        return new Minimized(start, result, budget.replays(), budget.nanos() - startNanos,
                oneMinimal, budget.ending(), workers.otherViolations());
    }

    /** Asks the minimizer to stop, keeping the smallest execution so far. Any thread may call this. */
    public void stop() {
        budget.stop();
    }

    /** Replays a schedule twice, checks that the replays agree, and returns the execution. */
    private Execution reproduce(Schedule schedule) {
        List<Execution> runs = replayTwice(schedule);
        Execution first = runs.get(0);
        Execution second = runs.get(1);
        if (first == null && second == null) {
            throw UnreliableException.absent("the schedule shows no violation when it is replayed leniently");
        } else if (first == null || second == null) {
            throw new UnreliableException("the schedule shows its violation only sometimes");
        } else if (!first.schedule().equals(second.schedule())
                || !first.violation().sameSignature(second.violation())) {
            throw new UnreliableException("the schedule runs differently in two replays");
        }
        String recorded = schedule.header().violation();
        if (!recorded.isEmpty() && !first.violation().sameSignature(recorded)) {
            throw UnreliableException.absent("the schedule shows a violation other than the recorded one (" + recorded
                    + "): " + first.violation().shape() + ": " + first.violation().detail());
        }
        return first;
    }

    private List<Execution> replayTwice(Schedule schedule) {
        Candidate candidate = new Candidate(schedule, Matching.EQUAL);
        List<Execution> runs = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            try (WorkerPool fresh = new WorkerPool(experiments, 1, this::tick)) {
                budget.countReplay();
                runs.add(fresh.run(experiment -> experiment.run(candidate)));
            }
        }
        return runs;
    }

    private void confirm(Execution result) {
        for (Execution again : replayTwice(result.schedule())) {
            if (again == null || !again.schedule().equals(result.schedule())) {
                throw new UnreliableException("a shorter schedule showed the violation only once");
            }
        }
    }

    /** Returns the results of several descents, smallest first. */
    private List<Execution> shrink(WorkerPool workers, Plan plan, Execution start) {
        activity = "shrinking";
        boolean costly = Budget.cost(start) > 0;
        int descents = costly ? 1 : options.brief() ? BRIEF_DESCENTS : DESCENTS;
        List<Result> results = new ArrayList<>(workers.search(descents, (experiment, i) -> i == 0
                ? Descent.required(experiment, start, budget).descend(plan.shrinking(), null)
                : Descent.optional(experiment, start, budget)
                        .descend(plan.shrinking(), Rng.ofExecution(start.events().size(), i))));
        if (options.afresh() && !costly) {
            Execution smallest = results.stream().map(Result::execution).min(Size.ORDER).orElseThrow();
            results.addAll(shrinkOthers(workers, plan, start, smallest));
        }
        if (results.stream().anyMatch(result -> result.execution() != start)) {
            results.removeIf(result -> result.execution() == start);
        }
        results.sort(Comparator.comparing(Result::execution, Size.ORDER));
        return results.stream().map(Result::execution).toList();
    }

    /**
     * Looks for other executions with the same violation, and shrinks them. A smaller cluster is tried first: removing
     * a node changes the quorums, so shrinking rarely achieves it.
     */
    private List<Result> shrinkOthers(WorkerPool workers, Plan plan, Execution start, Execution smallest) {
        Header same = start.schedule().header();
        int fewer = Math.max(MIN_CLUSTER, Math.min(smallest.nodes().size(), same.nodes() - 1));
        List<Header> headers = fewer < same.nodes() ? List.of(same.withNodes(fewer), same) : List.of(same);
        long attempts = (long) (USUAL_ATTEMPTS * Size.effort(smallest, 1, MAX_EFFORT));
        return workers.search(OTHER_EXECUTIONS, (experiment, i) -> Descent.optional(experiment, start, budget)
                .descendFromOther(plan.shrinking(), headers, i * attempts, attempts));
    }

    private Execution explore(WorkerPool workers, Plan plan, List<Execution> shrunk) {
        activity = "exploration";
        return new Exploration(workers, plan, budget, options.replays()).run(shrunk);
    }

    private Execution tidy(WorkerPool workers, Plan plan, Execution start) {
        activity = "tidying";
        return workers.search(1, (experiment, i) -> {
            Descent search = Descent.required(experiment, start, budget);
            Result result = search.descend(plan.tidying(), null);
            oneMinimal = search.isOneMinimal(plan.singles());
            return result;
        }).get(0).execution();
    }

    private void tick() {
        listener.progress(activity, budget.best(), budget.replays());
    }

    /** Shrinks an execution once, on the calling thread, with a limited number of replays. */
    public static Execution shrink(Experiment experiment, List<Pass> passes, Execution start, long maxReplays) {
        Budget endless = new Budget(WallClock::nanos, Long.MAX_VALUE, Long.MAX_VALUE);
        return Descent.optional(experiment, start, endless).within(maxReplays).descend(passes, null).execution();
    }
}
