package dev.heddle.harness.coverage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts events by a two-part key, and records the first execution in which each key occurred. */
final class Counts {
    private static final class Count {
        private long number;
        private long first;

        Count(long number, long first) {
            this.number = number;
            this.first = first;
        }
    }

    private final Map<String, Map<String, Count>> counts = new HashMap<>();

    void add(String one, String other, long execution) {
        add(one, other, 1, execution);
    }

    private void add(String one, String other, long number, long first) {
        Map<String, Count> own = counts.computeIfAbsent(one, key -> new HashMap<>());
        Count count = own.get(other);
        if (count == null) {
            own.put(other, new Count(number, first));
        } else {
            count.number += number;
            count.first = Math.min(count.first, first);
        }
    }

    void addAll(Counts others) {
        others.counts.forEach((one, own) -> own.forEach((other, count) -> add(one, other, count.number, count.first)));
    }

    /** Returns one row per key, sorted: the group, both parts of the key, the count, and the first execution. */
    List<List<String>> rows(String group) {
        List<List<String>> rows = new ArrayList<>();
        new TreeMap<>(counts).forEach((one, own) -> new TreeMap<>(own).forEach((other, count) -> rows
                .add(List.of(group, one, other, Long.toString(count.number), Long.toString(count.first)))));
        return rows;
    }

    /** Merges a row in the format of {@link #rows}. */
    void addRow(List<String> row) {
        add(row.get(1), row.get(2), Long.parseLong(row.get(3)), Long.parseLong(row.get(4)));
    }

    SortedMap<String, SortedMap<String, Long>> sorted() {
        SortedMap<String, SortedMap<String, Long>> sorted = new TreeMap<>();
        counts.forEach((one, own) -> {
            SortedMap<String, Long> inner = new TreeMap<>();
            own.forEach((other, count) -> inner.put(other, count.number));
            sorted.put(one, inner);
        });
        return sorted;
    }

    /** Returns the execution in which each event first happened, in no particular order. */
    long[] firsts() {
        return counts.values().stream().flatMap(own -> own.values().stream()).mapToLong(c -> c.first).toArray();
    }

    /** Like {@link #firsts}, but groups the keys by their first part. */
    long[] firstsOfKinds() {
        return counts.values().stream()
                .mapToLong(own -> own.values().stream().mapToLong(c -> c.first).min().orElseThrow())
                .toArray();
    }
}
