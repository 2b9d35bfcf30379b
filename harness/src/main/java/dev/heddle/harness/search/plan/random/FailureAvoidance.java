package dev.heddle.harness.search.plan.random;

import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.FailureHistory.Counts;
import dev.heddle.harness.search.ledger.FailureHistory.Period;
import dev.heddle.harness.search.ledger.FailureKind;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The rules by which a search spends few executions on what it has found already.
 *
 * <p>An execution that ends at a {@linkplain KnownDefect known defect} is discarded and replaced. If that happens
 * often, a share of the later executions is cautious from the start. Most defects need two serious faults in quick
 * succession, so a cautious execution has only one. It also leaves out the kinds of fault that have acted in discarded
 * cautious executions.
 *
 * <p>A search that keeps going loses the rest of each execution that fails. The same share of the later executions
 * therefore leaves out faults that those failures need. If all ordinary executions fail, that share settles at a half.
 *
 * <p>The numbers are divided into periods, each as long as all earlier ones together. An execution depends only on the
 * earlier periods, and waits for them, so that the number of workers changes nothing.
 */
final class FailureAvoidance {
    /** The intended share of discarded executions. It is below the documented tenth, as it rests on an estimate. */
    private static final double DISCARDED_SHARE = 0.07;
    /** The probability that an execution which avoids one failure avoids a further one too. */
    private static final double FURTHER_FAILURE_CHANCE = 0.5;
    private static final long FIRST_PERIOD = 4;
    /** Separates the random numbers of this class from those of the numbered executions. */
    private static final long SEED_SALT = -2;

    private FailureAvoidance() {}

    /** Returns the first number of an execution's period. All executions below it must have ended before it begins. */
    static long periodOf(long number) {
        return number >= FIRST_PERIOD ? Long.highestOneBit(number) : 0;
    }

    /** Returns the executions for a number. A later one runs only if the one before it was discarded. */
    static List<PlannedExecution> plan(NumberedExecution numbered, FuzzSettings settings, FailureHistory history) {
        long number = numbered.number();
        Period earlier = history.before(periodOf(number));
        long seed = Mix64.mix(numbered.seed(), SEED_SALT);
        PlannedExecution cautious = new PlannedExecution(new NumberedExecution(seed, number, true),
                settings.withFaults(kind -> !earlier.defectFaults().contains(kind.id())), "one serious fault");
        PlannedExecution faultFree = new PlannedExecution(new NumberedExecution(seed, number, true),
                settings.withFaults(any -> false), "requests without faults");
        Rng rng = Rng.ofExecution(Mix64.mix(seed, SEED_SALT), number);
        if (!rng.chance(ordinaryShare(earlier))) {
            return List.of(cautious, faultFree);
        }
        Set<String> avoided = drawAvoidedFamilies(earlier, settings, rng);
        PlannedExecution ordinary = avoided.isEmpty() ? new PlannedExecution(numbered, settings, "")
                : new PlannedExecution(numbered, settings.withFaults(kind -> !avoided.contains(kind.family())),
                        "without " + String.join(", ", avoided));
        return List.of(ordinary, cautious, faultFree);
    }

    /** Returns the share of the next period that can be ordinary, if the whole search is to keep its limit. */
    private static double ordinaryShare(Period earlier) {
        Counts all = earlier.all();
        Counts ordinary = earlier.ordinary();
        if (ordinary.discarded() == 0) {
            return 1;
        }
        // The next period doubles the count. Nothing could have avoided the first sight of a defect.
        double allowed = DISCARDED_SHARE * 2 * all.counted() - (all.discarded() - 1);
        double expected = (double) all.counted() * ordinary.discarded() / (ordinary.counted() + ordinary.discarded());
        return allowed <= 0 ? 0 : Math.min(1, allowed / expected);
    }

    /** Draws the families of faults that an execution leaves out. At least one family remains. */
    private static SortedSet<String> drawAvoidedFamilies(Period earlier, FuzzSettings settings, Rng rng) {
        SortedMap<FailureKind, Long> failures = earlier.failures();
        long failed = failures.values().stream().mapToLong(Long::longValue).sum();
        SortedSet<String> avoided = new TreeSet<>();
        if (failed == 0 || !rng.chance((double) failed / earlier.all().counted())) {
            return avoided;
        }
        Set<String> left = settings.faults().stream().map(FaultKind::family).collect(Collectors.toSet());
        do {
            List<String> needed = fewestFaults(drawFailure(failures, failed, rng), failures.keySet());
            if (!needed.isEmpty() && left.size() > 1 && left.containsAll(needed)) {
                String family = rng.pick(needed);
                left.remove(family);
                avoided.add(family);
            }
        } while (rng.chance(FURTHER_FAILURE_CHANCE));
        return avoided;
    }

    /** Draws a kind of failure in proportion to its frequency. */
    private static FailureKind drawFailure(SortedMap<FailureKind, Long> failures, long total, Rng rng) {
        double position = rng.nextDouble() * total;
        for (Map.Entry<FailureKind, Long> entry : failures.entrySet()) {
            position -= entry.getValue();
            if (position < 0) {
                return entry.getKey();
            }
        }
        return failures.lastKey();
    }

    /** Returns the fewest faults with which the bug behind a failure has been seen. */
    private static List<String> fewestFaults(FailureKind failure, Set<FailureKind> all) {
        return all.stream().filter(other -> other.covers(failure)).map(FailureKind::faults)
                .min(Comparator.comparingInt(List::size)).orElseThrow();
    }

    /** Returns the history of an execution that has not ended at a known defect. */
    static FailureHistory counted(NumberedExecution execution, Optional<FailureKind> failure) {
        SortedMap<FailureKind, Long> failures = new TreeMap<>();
        failure.ifPresent(kind -> failures.put(kind, 1L));
        Counts one = new Counts(1, 0);
        return FailureHistory.of(periodOf(execution.number()),
                new Period(one, execution.cautious() ? Counts.NONE : one, Set.of(), failures));
    }

    /** Returns the history of an execution that has ended at a known defect, given the ids of the faults that acted. */
    static FailureHistory discarded(NumberedExecution execution, Set<String> faults) {
        Counts one = new Counts(0, 1);
        return FailureHistory.of(periodOf(execution.number()), execution.cautious()
                ? new Period(one, Counts.NONE, faults, new TreeMap<>())
                : new Period(one, one, Set.of(), new TreeMap<>()));
    }
}
