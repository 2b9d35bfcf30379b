package dev.heddle.harness.search;

import dev.heddle.harness.inject.command.SentRequests;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.ExecutionEnd;
import dev.heddle.harness.search.ledger.FailureHistory;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.World;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The simulated time that executions covered, including their recovery phases, and the reasons why they ended.
 *
 * @param ends the number of executions for each reason, omitting zero counts
 * @param withFaults the number of executions in which a fault took effect
 * @param remarks the number of executions with each remark
 * @param signatures the number of executions that ended in a failure, by failure signature
 * @param ledger the planned trials, whose executions count only here, in the signatures and in the coverage
 */
public record SearchStatistics(
        long totalMillis, long shortestMillis, long longestMillis, SortedMap<ExecutionEnd, Long> ends, long withFaults,
        SortedMap<Remark, Long> remarks, SortedMap<String, Long> signatures, Ledger ledger,
        SearchCoverage coverage, Pressure pressure, FailureHistory history) {
    /** Empty statistics. */
    public static final SearchStatistics NONE = uncounted(Ledger.EMPTY, Map.of(), SearchCoverage.NONE);

    /** Returns the statistics for an execution that is not one of the numbered, random executions. */
    static SearchStatistics uncounted(Ledger entries, Map<String, Long> signatures, SearchCoverage coverage) {
        return new SearchStatistics(
                0, 0, 0, new TreeMap<>(), 0, new TreeMap<>(), new TreeMap<>(signatures), entries, coverage,
                Pressure.NONE, FailureHistory.EMPTY);
    }

    /** Returns statistics that consist only of a history. */
    static SearchStatistics of(FailureHistory history) {
        return new SearchStatistics(0, 0, 0, NONE.ends, 0, NONE.remarks, NONE.signatures, Ledger.EMPTY,
                SearchCoverage.NONE, Pressure.NONE, history);
    }

    /**
     * Returns the statistics for the execution that a coordinator has just run.
     *
     * @param signature the failure signature of its violation, or an empty string
     */
    static SearchStatistics ofLast(Coordinator coordinator, String signature) {
        long millis = TimeUnit.NANOSECONDS.toMillis(coordinator.world().nowNanos() - World.EPOCH_NANOS);
        SearchCoverage coverage = SearchCoverage.ofLast(coordinator);
        SortedMap<Remark, Long> remarks = new TreeMap<>();
        coverage.remarks().forEach(remark -> remarks.put(remark, 1L));
        SentRequests sent = new SentRequests(coordinator.world(), coordinator.target().workload().catalog());
        ExecutionEnd end = coordinator.end();
        remarks.putAll(sent.replyCounts(end == ExecutionEnd.DELIVERY_LIMIT || end == ExecutionEnd.FAILURE));
        long withFaults = Remark.Topic.FAULT.textsIn(remarks.keySet()).isEmpty() ? 0 : 1;
        Map<String, Long> signatures = signature.isEmpty() ? Map.of() : Map.of(signature, 1L);
        return new SearchStatistics(millis, millis, millis, new TreeMap<>(Map.of(coordinator.end(), 1L)), withFaults,
                remarks, new TreeMap<>(signatures), Ledger.EMPTY, coverage, Pressure.of(coordinator.world()),
                FailureHistory.EMPTY);
    }

    /** Returns the statistics for an execution that blocked on an unsimulated lock. */
    static SearchStatistics ofAbandoned(long nowNanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nowNanos - World.EPOCH_NANOS);
        return new SearchStatistics(millis, millis, millis, new TreeMap<>(Map.of(ExecutionEnd.ABANDONED, 1L)), 0,
                new TreeMap<>(), new TreeMap<>(), Ledger.EMPTY, SearchCoverage.NONE, Pressure.NONE,
                FailureHistory.EMPTY);
    }

    SearchStatistics plus(SearchStatistics other) {
        if (other == NONE) {
            return this;
        }
        return new SearchStatistics(totalMillis + other.totalMillis, shortestMillisWith(other),
                Math.max(longestMillis, other.longestMillis), sum(ends, other.ends), withFaults + other.withFaults,
                withOneReason(sum(remarks, other.remarks)), sum(signatures, other.signatures),
                ledger.plus(other.ledger), coverage.plus(other.coverage), pressure.plus(other.pressure),
                history.plus(other.history));
    }

    /** Returns these statistics without their ledger, and with the remark that their executions are inherited. */
    SearchStatistics inherited(long executions) {
        SortedMap<Remark, Long> marked = new TreeMap<>(remarks);
        marked.put(new Remark(Remark.Topic.INHERITED, ""), executions);
        return new SearchStatistics(totalMillis, shortestMillis, longestMillis, ends, withFaults, marked, signatures,
                Ledger.EMPTY, coverage, pressure, history);
    }

    /** Returns the shorter minimum. Statistics without executions have none, although their field is 0. */
    private long shortestMillisWith(SearchStatistics other) {
        if (ends.isEmpty()) {
            return other.shortestMillis;
        }
        if (other.ends.isEmpty()) {
            return shortestMillis;
        }
        return Math.min(shortestMillis, other.shortestMillis);
    }

    private static <K> SortedMap<K, Long> sum(SortedMap<K, Long> one, SortedMap<K, Long> other) {
        SortedMap<K, Long> sum = new TreeMap<>(one);
        other.forEach((key, count) -> sum.merge(key, count, Long::sum));
        return sum;
    }

    /**
     * Counts all of a process's startup failures under the first reason. Reasons quote the log, so there may be many
     * variants.
     */
    private static SortedMap<Remark, Long> withOneReason(SortedMap<Remark, Long> remarks) {
        Map<String, Remark> first = new HashMap<>();
        for (Remark remark : remarks.keySet().stream().filter(one -> one.topic() == Remark.Topic.NOT_UP).toList()) {
            Remark kept = first.putIfAbsent(remark.subject(), remark);
            if (kept != null) {
                remarks.merge(kept, remarks.remove(remark), Long::sum);
            }
        }
        return remarks;
    }

    /** Returns the number of executions with the given remark. */
    public long count(Remark remark) {
        return remarks.getOrDefault(remark, 0L);
    }

    /** Returns the number of undecided executions by invariant id, omitting zero counts. */
    public SortedMap<String, Long> undecided() {
        return countsByText(Remark.Topic.UNDECIDED);
    }

    /** Returns the number of executions that ended at each known defect, by its id. */
    public SortedMap<String, Long> endsByDefect() {
        return countsByText(Remark.Topic.KNOWN_DEFECT);
    }

    private SortedMap<String, Long> countsByText(Remark.Topic topic) {
        SortedMap<String, Long> counts = new TreeMap<>();
        topic.textsIn(remarks.keySet()).forEach(text -> counts.put(text, count(new Remark(topic, text))));
        return counts;
    }

    /** Returns the text of each remark on a topic in the {@link #coverage}, in sorted order. */
    public List<String> texts(Remark.Topic topic) {
        return topic.textsIn(coverage.remarks());
    }

    /** Returns the number of executions that ended for the given reason. */
    public long count(ExecutionEnd end) {
        return ends.getOrDefault(end, 0L);
    }

    public long meanMillis() {
        return totalMillis / Math.max(1, ends.values().stream().mapToLong(Long::longValue).sum());
    }

    /** Returns a one-line summary. */
    public String line() {
        String range = shortestMillis == longestMillis
                ? ""
                : " (" + time(shortestMillis) + " to " + time(longestMillis) + ")";
        return "simulated time: " + time(meanMillis()) + " per execution" + range + ends.entrySet().stream()
                .map(count -> "; " + Quantity.of(count.getValue()) + " " + count.getKey().words()
                        + (count.getKey() == ExecutionEnd.STUCK ? stuckHandlers() : ""))
                .collect(Collectors.joining());
    }

    private String stuckHandlers() {
        List<String> handlers = texts(Remark.Topic.STUCK);
        return handlers.isEmpty() ? "" : " (" + Excerpt.ofValue(String.join(", ", handlers)) + ")";
    }

    private static String time(long millis) {
        return millis < 1000 ? millis + " ms" : String.format(Locale.ROOT, "%,.1f s", millis / 1e3);
    }
}
