package dev.heddle.minimizer;

import dev.heddle.harness.failure.UncontrolledException;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.schedule.Header;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One minimizer task: it holds an execution, and replaces it with smaller ones with the same violation.
 *
 * <p>The result depends only on the task, never on other tasks or the number of workers.
 */
final class Descent {
    private static final int MAX_REMEMBERED = 50_000;

    /** The most that a mutation may add to the size. Larger results rarely shrink enough. */
    private static final int MAX_GROWTH = 1;

    private final Experiment experiment;
    private final Budget budget;
    private final boolean required;
    private long maxReplays = Long.MAX_VALUE;
    private final Map<Candidate, Execution> results = new HashMap<>();
    private final Map<String, Execution> otherViolations = new LinkedHashMap<>();
    private Execution current;
    private long replays;

    /** @param otherViolations the first execution for each additional violation found, keyed by failure signature */
    record Result(Execution execution, Map<String, Execution> otherViolations) {}

    /** Returns a search that may use the whole budget. */
    static Descent required(Experiment experiment, Execution start, Budget budget) {
        return new Descent(experiment, start, budget, true);
    }

    /** Returns a search that stops early, to leave time for required work. */
    static Descent optional(Experiment experiment, Execution start, Budget budget) {
        return new Descent(experiment, start, budget, false);
    }

    /** Limits the replays of an optional search. */
    Descent within(long limit) {
        maxReplays = limit;
        return this;
    }

    private Descent(Experiment experiment, Execution start, Budget budget, boolean required) {
        this.experiment = experiment;
        this.budget = budget;
        this.required = required;
        current = start;
    }

    /**
     * Applies passes in turn, until none of them finds a smaller execution.
     *
     * @param order see {@link Pass#propose}
     */
    Result descend(List<Pass> passes, Rng order) {
        int fruitless = 0;
        for (int turn = 0; fruitless < passes.size() && !isOver(); turn++) {
            fruitless = apply(passes.get(turn % passes.size()), order, any -> true) ? 0 : fruitless + 1;
        }
        return new Result(current, otherViolations);
    }

    /**
     * Returns true if the pass found a smaller execution. The pass ends early if that execution has been seen before.
     */
    private boolean apply(Pass pass, Rng order, Predicate<Execution> isNew) {
        Execution before = current;
        Proposals proposals = pass.propose(current, order);
        for (Candidate candidate = proposals.next(); candidate != null && !isOver(); candidate = proposals.next()) {
            Execution execution = mayBeSmaller(candidate) ? run(candidate) : null;
            if (execution != null && Size.ORDER.compare(execution, current) < 0) {
                current = execution;
                budget.reached(execution);
                if (!isNew.test(execution)) {
                    break;
                }
                proposals.accepted(execution);
            }
        }
        return current != before;
    }

    private boolean mayBeSmaller(Candidate candidate) {
        return Size.total(candidate.schedule().events()) <= Size.total(current)
                && !candidate.equals(new Candidate(current.schedule(), Matching.EQUAL));
    }

    /**
     * Shrinks the first random execution that shows the violation, if there is one.
     *
     * @param headers the targets to try, one after the other
     * @param first the index of the first execution to try for each target
     */
    Result descendFromOther(List<Pass> passes, List<Header> headers, long first, long count) {
        for (Header header : headers) {
            for (long i = 0; i < count && !isOver(); i++) {
                long number = first + i;
                Execution other = wanted(() -> experiment.runRandom(header, number));
                if (other != null) {
                    current = other;
                    return descend(passes, null);
                }
            }
        }
        return new Result(current, otherViolations);
    }

    /**
     * Mutates and shrinks the execution repeatedly, and continues from every result that has not grown.
     *
     * @param seen the executions that need not be shrunk again
     */
    Result walk(Plan plan, Rng rng, SeenExecutions seen) {
        seen.add(current);
        // Candidates that were tried before are not replayed, so the number of mutations needs a limit as well.
        for (long changes = 0; changes < maxReplays && !isOver(); changes++) {
            Execution before = current;
            Execution changed = run(plan.mutation().mutate(current, rng));
            if (changed != null && Size.total(changed) <= Size.total(before) + MAX_GROWTH) {
                current = changed;
                if (seen.add(changed)) {
                    apply(plan.singles(), rng, seen::add);
                }
                current = Size.total(current) <= Size.total(before) ? current : before;
                budget.reached(current);
            }
        }
        return new Result(current, otherViolations);
    }

    /** Returns true if all single-event removals were tried, and none of them reproduces the violation. */
    boolean isOneMinimal(Pass singles) {
        Proposals removals = singles.propose(current, null);
        Candidate removal = removals.next();
        while (removal != null && (results.containsKey(removal) || !isOver()) && run(removal) == null) {
            removal = removals.next();
        }
        return removal == null;
    }

    /** Returns the execution of a candidate if it reproduces the expected violation, otherwise null. */
    private Execution run(Candidate candidate) {
        if (results.containsKey(candidate)) {
            return results.get(candidate);
        }
        Execution execution = wanted(() -> experiment.run(candidate));
        if (results.size() >= MAX_REMEMBERED) {
            results.clear();
        }
        results.put(candidate, execution);
        for (Matching equivalent : experiment.equivalentMatchings()) {
            results.put(new Candidate(candidate.schedule(), equivalent), execution);
        }
        return execution;
    }

    /** Returns the execution if it reproduces the expected violation, otherwise null. Records other violations. */
    private Execution wanted(Supplier<Execution> run) {
        replays++;
        budget.countReplay();
        if (required) {
            budget.pay(current);
        }
        Execution execution;
        try {
            execution = run.get();
        } catch (UncontrolledException e) {
            return null;
        }
        if (execution != null && !execution.violation().sameSignature(current.violation())) {
            otherViolations.putIfAbsent(execution.violation().shape(), execution);
            return null;
        }
        return execution;
    }

    private boolean isOver() {
        return required ? budget.stepsUsedUp() || budget.isOver() : replays >= maxReplays || budget.isLow();
    }
}
