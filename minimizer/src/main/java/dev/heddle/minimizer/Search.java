package dev.heddle.minimizer;

import dev.heddle.harness.failure.UncontrolledException;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Header;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs candidates for one task, within a limit of replays, and remembers their results.
 *
 * <p>The results depend only on the task, never on other tasks or the number of workers.
 */
final class Search {
    private static final int MAX_REMEMBERED = 50_000;

    private final Experiment experiment;
    private final Violation wanted;
    private final Budget budget;
    private final BooleanSupplier interrupted;
    private final Map<Candidate, Execution> results = new HashMap<>();
    private final Map<String, Execution> otherViolations = new LinkedHashMap<>();
    private final long maxReplays;
    private long replays;

    /** Returns a search that may use the whole time limit. */
    static Search required(Experiment experiment, Violation wanted, Budget budget) {
        return new Search(experiment, wanted, Long.MAX_VALUE, budget, budget::isOver);
    }

    /** Returns a search that stops early, to leave time for required work. */
    static Search optional(Experiment experiment, Violation wanted, Budget budget, long maxReplays) {
        return new Search(experiment, wanted, maxReplays, budget, budget::isLow);
    }

    private Search(
            Experiment experiment, Violation wanted, long maxReplays, Budget budget, BooleanSupplier interrupted) {
        this.experiment = experiment;
        this.wanted = wanted;
        this.maxReplays = maxReplays;
        this.budget = budget;
        this.interrupted = interrupted;
    }

    /** Returns the execution of a candidate if it shows the wanted violation, else null. */
    Execution run(Candidate candidate) {
        if (results.containsKey(candidate)) {
            return results.get(candidate);
        }
        replays++;
        budget.countReplay();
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

    /**
     * Returns the first random execution that shows the wanted violation, or null.
     *
     * @param headers the targets to try, one after the other
     * @param first the number of the first of the executions to try with each
     */
    Execution firstRandom(List<Header> headers, long first, long count) {
        for (Header header : headers) {
            for (long number = first; number < first + count && !isOver(); number++) {
                Execution found = runRandom(header, number);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    private Execution runRandom(Header header, long number) {
        replays++;
        budget.countReplay();
        return wanted(() -> experiment.runRandom(header, number));
    }

    /** Returns the execution if it shows the wanted violation, else null. Records other violations. */
    private Execution wanted(Supplier<Execution> run) {
        Execution execution;
        try {
            execution = run.get();
        } catch (UncontrolledException e) {
            return null;
        }
        if (execution != null && !execution.violation().sameShape(wanted)) {
            otherViolations.putIfAbsent(execution.violation().shape(), execution);
            return null;
        }
        return execution;
    }

    /** Returns the execution of a candidate if it shows the wanted violation and is smaller than the current one. */
    Execution runIfSmaller(Candidate candidate, Execution current) {
        if (Size.total(candidate.schedule().events()) > Size.total(current)
                || candidate.matching() == Matching.EQUAL && candidate.schedule().equals(current.schedule())) {
            return null;
        }
        Execution execution = run(candidate);
        if (execution == null || Size.ORDER.compare(execution, current) >= 0) {
            return null;
        }
        budget.reached(execution);
        return execution;
    }

    long replays() {
        return replays;
    }

    long replaysLeft() {
        return maxReplays - replays;
    }

    long nanos() {
        return budget.nanos();
    }

    /** Returns true if the replays or the time are used up, or minimizing was stopped. */
    boolean isOver() {
        return replays >= maxReplays || interrupted.getAsBoolean();
    }

    /** Returns the first execution with each other violation that occurred. */
    Map<String, Execution> otherViolations() {
        return otherViolations;
    }
}
