package dev.heddle.harness.search;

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
    /** The intended share of discarded executions. It is half of the documented tenth, as it rests on an estimate. */
    private static final double DISCARDED_SHARE = 0.05;
    private static final long FIRST_PERIOD = 4;
    /** Separates the random numbers of this class from those of the numbered executions. */
    private static final long SEED_SALT = -2;

    private final boolean learns;
    /** The discards by the first number of their period. */
    private final NavigableMap<Long, Discards> periods = new TreeMap<>();

    /**
     * The results of some executions.
     *
     * @param ordinary the number of executions that were not cautious
     * @param discarded the number of those that ended at a known defect
     * @param faults the ids of the faults that acted in discarded cautious executions
     */
    private record Discards(long ordinary, long discarded, Set<String> faults) {
        static final Discards NONE = new Discards(0, 0, Set.of());

        Discards plus(Discards other) {
            Set<String> all = new HashSet<>(faults);
            all.addAll(other.faults);
            return new Discards(ordinary + other.ordinary, discarded + other.discarded, all);
        }

        double ordinaryShare() {
            return discarded == 0 ? 1 : Math.min(1, DISCARDED_SHARE * ordinary / discarded);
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
        Discards earlier = before(number);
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
        if (!execution.cautious()) {
            add(execution, new Discards(1, 0, Set.of()));
        }
    }

    /** Records an execution that has ended at a known defect, with the ids of the faults that acted in it. */
    void discarded(NumberedExecution execution, Set<String> faults) {
        add(execution, execution.cautious() ? new Discards(0, 0, faults) : new Discards(1, 1, Set.of()));
    }

    private void add(NumberedExecution execution, Discards discards) {
        if (learns) {
            synchronized (periods) {
                periods.merge(dependsOnAllBelow(execution.number()), discards, Discards::plus);
            }
        }
    }

    private Discards before(long number) {
        if (!learns) {
            return Discards.NONE;
        }
        synchronized (periods) {
            return periods.headMap(dependsOnAllBelow(number)).values().stream().reduce(Discards.NONE, Discards::plus);
        }
    }
}
