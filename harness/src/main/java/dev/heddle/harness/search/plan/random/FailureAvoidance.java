package dev.heddle.harness.search.plan.random;

import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.search.ledger.FailureHistory;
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
 * <p>A search that keeps going loses the rest of each execution that fails. The same share of the later executions
 * therefore leaves out faults that those failures need. If all other executions fail, that share settles at a half.
 *
 * <p>The numbers are divided into periods, each as long as all earlier ones together. An execution depends only on the
 * earlier periods, and waits for them, so that the number of workers changes nothing.
 */
final class FailureAvoidance {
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

    /** Returns the execution for a number. */
    static PlannedExecution plan(NumberedExecution numbered, FuzzSettings settings, FailureHistory history) {
        Rng rng = Rng.ofExecution(Mix64.mix(numbered.seed(), SEED_SALT), numbered.number());
        Set<String> avoided = drawAvoidedFamilies(history.before(periodOf(numbered.number())), settings, rng);
        if (avoided.isEmpty()) {
            return new PlannedExecution(numbered, settings, "");
        }
        return new PlannedExecution(numbered, settings.withFaults(kind -> !avoided.contains(kind.family())),
                "without " + String.join(", ", avoided));
    }

    /** Draws the families of faults that an execution leaves out. At least one family remains. */
    private static SortedSet<String> drawAvoidedFamilies(Period earlier, FuzzSettings settings, Rng rng) {
        SortedMap<FailureKind, Long> failures = earlier.failures();
        long failed = failures.values().stream().mapToLong(Long::longValue).sum();
        SortedSet<String> avoided = new TreeSet<>();
        if (failed == 0 || !rng.chance((double) failed / earlier.executions())) {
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

    /** Returns the history of an execution. */
    static FailureHistory historyOf(NumberedExecution execution, Optional<FailureKind> failure) {
        SortedMap<FailureKind, Long> failures = new TreeMap<>();
        failure.ifPresent(kind -> failures.put(kind, 1L));
        return FailureHistory.of(periodOf(execution.number()), new Period(new Period.Count(1), failures));
    }
}
