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
 * The rules by which a search loses few executions to {@linkplain KnownDefect known defects}. Thread-safe.
 *
 * <p>A lost execution is replaced. If many are lost, a share of the later ones is cautious from the start. Most defects
 * need two serious faults in quick succession, so a cautious execution has only one. It also leaves out the kinds of
 * fault with which cautious executions were lost.
 *
 * <p>The numbers are divided into periods, each as long as all earlier ones together. An execution depends only on the
 * earlier periods, and waits for them, so that the number of workers changes nothing.
 */
final class DefectAvoidance {
    /** The share of lost executions that is aimed at. It is half of the promised tenth, as it is only an estimate. */
    private static final double LOST_SHARE = 0.05;
    private static final long FIRST_PERIOD = 4;
    /** Separates the random numbers of this class from those of the numbered executions. */
    private static final long SEED_SALT = -2;

    private final boolean learns;
    /** The losses by the first number of their period. */
    private final NavigableMap<Long, Losses> periods = new TreeMap<>();

    /**
     * The results of some executions.
     *
     * @param ordinary the number of executions that were not cautious
     * @param lost the number of those that ended at a known defect
     * @param faults the ids of the faults that acted in lost cautious executions
     */
    private record Losses(long ordinary, long lost, Set<String> faults) {
        static final Losses NONE = new Losses(0, 0, Set.of());

        Losses plus(Losses other) {
            Set<String> all = new HashSet<>(faults);
            all.addAll(other.faults);
            return new Losses(ordinary + other.ordinary, lost + other.lost, all);
        }

        double ordinaryShare() {
            return lost == 0 ? 1 : Math.min(1, LOST_SHARE * ordinary / lost);
        }
    }

    /** @param learns false if an execution must depend only on its number, so that lost ones are merely replaced */
    DefectAvoidance(boolean learns) {
        this.learns = learns;
    }

    /** Returns the number below which all executions must have ended before the given one is planned. */
    long dependsOnAllBelow(long number) {
        return learns && number >= FIRST_PERIOD ? Long.highestOneBit(number) : 0;
    }

    /** Returns the executions for a number. Each one after the first runs only if the one before it was lost. */
    List<PlannedExecution> plan(long searchSeed, long number, FuzzSettings settings) {
        Losses earlier = before(number);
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
            add(execution, new Losses(1, 0, Set.of()));
        }
    }

    /** Records an execution that has ended at a known defect, with the ids of the faults that acted in it. */
    void lost(NumberedExecution execution, Set<String> faults) {
        add(execution, execution.cautious() ? new Losses(0, 0, faults) : new Losses(1, 1, Set.of()));
    }

    private void add(NumberedExecution execution, Losses losses) {
        if (learns) {
            synchronized (periods) {
                periods.merge(dependsOnAllBelow(execution.number()), losses, Losses::plus);
            }
        }
    }

    private Losses before(long number) {
        if (!learns) {
            return Losses.NONE;
        }
        synchronized (periods) {
            return periods.headMap(dependsOnAllBelow(number)).values().stream().reduce(Losses.NONE, Losses::plus);
        }
    }
}
