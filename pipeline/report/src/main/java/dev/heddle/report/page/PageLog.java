package dev.heddle.report.page;

import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.report.explanation.SystemLog;
import dev.heddle.report.explanation.SystemLog.Entry;
import dev.heddle.report.json.Json;
import dev.heddle.report.json.JsonMapper;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The part of a system's log that fits on a page: the important lines, and then the latest ones. */
record PageLog(SystemLog log) {
    private static final int MAX_TEXT = 600;
    /** The room for the remarks, and for the punctuation around the lines. */
    private static final int SPARE_BYTES = 1_000;

    /** Returns the data for the page's script, unless the log is empty. */
    Optional<Json> json(int maxBytes) {
        List<Entry> entries = log.entries();
        List<Integer> byImportance = IntStream.range(0, entries.size()).boxed().sorted(Comparator
                .comparing((Integer i) -> !entries.get(i).isImportant()).thenComparing(Comparator.reverseOrder()))
                .toList();
        SortedMap<Integer, List<Object>> kept = new TreeMap<>();
        int freeBytes = maxBytes - SPARE_BYTES;
        for (int index : byImportance) {
            List<Object> row = rowOf(entries.get(index));
            freeBytes -= JsonMapper.DEFAULT.write(row).length() + 1;
            if (freeBytes < 0) {
                break;
            }
            kept.put(index, row);
        }
        List<String> remarks = new ArrayList<>(log.remarks());
        if (kept.size() < entries.size()) {
            remarks.add("To stay small, this page omits " + Quantity.of(entries.size() - kept.size(), "earlier line")
                    + ". The .log file beside it has them all.");
        }
        return kept.isEmpty()
                ? Optional.empty()
                : Optional.of(new Json().put("entries", List.copyOf(kept.values())).put("remarks", remarks));
    }

    /** Returns a list instead of an object, whose keys would take a third of the room. */
    private static List<Object> rowOf(Entry entry) {
        SystemLog.Origin origin = entry.origin();
        return List.of(origin.step(), origin.time(), origin.node(), entry.level(), entry.isNew(),
                Excerpt.of(entry.text(), MAX_TEXT), entry.location());
    }
}
