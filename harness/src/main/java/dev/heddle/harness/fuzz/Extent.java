package dev.heddle.harness.fuzz;

import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.world.World;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The virtual time that executions covered, including their fair ends, and the reasons why they ended.
 *
 * @param ends the number of executions for each reason, without zeros
 * @param withFaults the number of executions in which a fault has acted
 * @param faults the names of the faults that have acted
 * @param refusals the calls that were refused, each with its caller
 * @param causes the number of executions that ended in a find, by its cause
 */
public record Extent(
        long totalMillis, long shortestMillis, long longestMillis, SortedMap<ExecutionEnd, Long> ends, long withFaults,
        SortedSet<String> faults, SortedSet<String> refusals, SortedMap<String, Long> causes) {
    /** The extent of no executions. */
    public static final Extent NONE =
            new Extent(0, 0, 0, new TreeMap<>(), 0, new TreeSet<>(), new TreeSet<>(), new TreeMap<>());

    /**
     * Returns the extent of the execution that a coordinator has just run.
     *
     * @param cause the cause of its violation, or an empty text
     */
    static Extent ofLast(Coordinator coordinator, String cause) {
        long millis = TimeUnit.NANOSECONDS.toMillis(coordinator.world().nowNanos() - World.EPOCH_NANOS);
        SortedSet<String> faults = Faults.actedIn(coordinator.world());
        SortedSet<String> refusals = new TreeSet<>();
        // Without the name of the actor or thread, so that all nodes with the same code have one line.
        coordinator.world().port().refusals().forEach(refusal -> refusals.add(refusal.what().split(" ", 2)[1]));
        return new Extent(millis, millis, millis, new TreeMap<>(Map.of(coordinator.end(), 1L)),
                faults.isEmpty() ? 0 : 1, faults, refusals,
                new TreeMap<>(cause.isEmpty() ? Map.of() : Map.of(cause, 1L)));
    }

    Extent plus(Extent other) {
        if (ends.isEmpty() || other.ends.isEmpty()) {
            return ends.isEmpty() ? other : this;
        }
        SortedMap<ExecutionEnd, Long> sum = new TreeMap<>(ends);
        other.ends.forEach((end, count) -> sum.merge(end, count, Long::sum));
        SortedMap<String, Long> found = new TreeMap<>(causes);
        other.causes.forEach((cause, count) -> found.merge(cause, count, Long::sum));
        SortedSet<String> acted = new TreeSet<>(faults);
        acted.addAll(other.faults);
        SortedSet<String> refused = new TreeSet<>(refusals);
        refused.addAll(other.refusals);
        return new Extent(totalMillis + other.totalMillis, Math.min(shortestMillis, other.shortestMillis),
                Math.max(longestMillis, other.longestMillis), sum, withFaults + other.withFaults, acted, refused,
                found);
    }

    /** Returns the number of executions that ended for a reason. */
    public long count(ExecutionEnd end) {
        return ends.getOrDefault(end, 0L);
    }

    public long meanMillis() {
        return totalMillis / Math.max(1, ends.values().stream().mapToLong(Long::longValue).sum());
    }

    /** Returns a summary in one line. */
    public String line() {
        String range = shortestMillis == longestMillis
                ? ""
                : " (" + time(shortestMillis) + " to " + time(longestMillis) + ")";
        return "virtual time: " + time(meanMillis()) + " per execution" + range + ends.entrySet().stream()
                .map(count -> "; " + Quantity.of(count.getValue()) + " " + count.getKey().words())
                .collect(Collectors.joining());
    }

    private static String time(long millis) {
        return millis < 1000 ? millis + " ms" : String.format(Locale.ROOT, "%,.1f s", millis / 1e3);
    }
}
