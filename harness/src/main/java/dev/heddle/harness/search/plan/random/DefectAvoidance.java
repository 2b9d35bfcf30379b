package dev.heddle.harness.search.plan.random;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The rules by which a search spends few executions on {@linkplain KnownDefect known defects}. Thread-safe.
 *
 * <p>An execution that ends at a known defect is discarded and replaced. If that happens often, a share of the later
 * executions is cautious from the start. Most defects need two serious faults in quick succession, so a cautious
 * execution has only one. It also leaves out the kinds of fault that have acted in discarded cautious executions. The
 * other executions keep all faults.
 *
 * <p>The numbers are divided into periods, each as long as all earlier ones together. An execution depends only on the
 * earlier periods, and waits for them, so that the number of workers changes nothing.
 */
final class DefectAvoidance {
    /** The intended share of discarded executions. It is below the documented tenth, as it rests on an estimate. */
    private static final double DISCARDED_SHARE = 0.07;
    private static final long FIRST_PERIOD = 4;
    /** Separates the random numbers of this class from those of the numbered executions. */
    private static final long SEED_SALT = -2;

    private final boolean learns;
    /** The results by the first number of their period. */
    private final NavigableMap<Long, Results> periods = new TreeMap<>();

    /**
     * The results of some executions.
     *
     * @param counted the number of executions that were not discarded
     * @param discarded the number of those that were
     * @param ordinary the number of executions that were not cautious, and of those among them that were discarded
     * @param faults the ids of the faults that acted in discarded cautious executions
     */
    private record Results(long counted, long discarded, Rate ordinary, Set<String> faults) {
        static final Results NONE = new Results(0, 0, Rate.NONE, Set.of());

        Results plus(Results other) {
            Set<String> all = new HashSet<>(faults);
            all.addAll(other.faults);
            return new Results(counted + other.counted, discarded + other.discarded, ordinary.plus(other.ordinary),
                    all);
        }

        /** Returns the share of the next period that can be ordinary, if the whole search is to keep its limit. */
        double ordinaryShare() {
            if (ordinary.discarded == 0) {
                return 1;
            }
            // The next period doubles the count. Nothing could have avoided the first sight of a defect.
            double allowed = DISCARDED_SHARE * 2 * counted - (discarded - 1);
            double expected = (double) counted * ordinary.discarded / ordinary.executions;
            return allowed <= 0 ? 0 : Math.min(1, allowed / expected);
        }
    }

    private record Rate(long executions, long discarded) {
        static final Rate NONE = new Rate(0, 0);

        Rate plus(Rate other) {
            return new Rate(executions + other.executions, discarded + other.discarded);
        }
    }

    /** @param learns false if an execution must depend only on its number */
    DefectAvoidance(boolean learns) {
        this.learns = learns;
    }

    /** Returns the number below which all executions must have ended before the given one is planned. */
    long dependsOnAllBelow(long number) {
        return learns && number >= FIRST_PERIOD ? Long.highestOneBit(number) : 0;
    }

    /** Returns the executions for a number. A later one runs only if the one before it was discarded. */
    List<PlannedExecution> plan(long searchSeed, long number, FuzzSettings settings) {
        Results earlier = before(number);
        long seed = Mix64.mix(searchSeed, SEED_SALT);
        PlannedExecution cautious = new PlannedExecution(new NumberedExecution(seed, number, true),
                settings.withFaults(kind -> !earlier.faults.contains(kind.id())), "one serious fault");
        PlannedExecution faultFree = new PlannedExecution(new NumberedExecution(seed, number, true),
                settings.withFaults(any -> false), "requests without faults");
        if (!Rng.ofExecution(Mix64.mix(seed, SEED_SALT), number).chance(earlier.ordinaryShare())) {
            return List.of(cautious, faultFree);
        }
        return List.of(new PlannedExecution(new NumberedExecution(searchSeed, number), settings, ""), cautious,
                faultFree);
    }

    /** Records an execution that has not ended at a known defect. */
    void counted(NumberedExecution execution) {
        add(execution, new Results(1, 0, execution.cautious() ? Rate.NONE : new Rate(1, 0), Set.of()));
    }

    /** Records an execution that has ended at a known defect, with the ids of the faults that acted in it. */
    void discarded(NumberedExecution execution, Set<String> faults) {
        add(execution, execution.cautious()
                ? new Results(0, 1, Rate.NONE, faults)
                : new Results(0, 1, new Rate(1, 1), Set.of()));
    }

    private void add(NumberedExecution execution, Results results) {
        if (learns) {
            synchronized (periods) {
                periods.merge(dependsOnAllBelow(execution.number()), results, Results::plus);
            }
        }
    }

    private Results before(long number) {
        if (!learns) {
            return Results.NONE;
        }
        synchronized (periods) {
            return periods.headMap(dependsOnAllBelow(number)).values().stream().reduce(Results.NONE, Results::plus);
        }
    }
}
