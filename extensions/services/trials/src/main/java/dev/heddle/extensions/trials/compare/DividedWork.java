package dev.heddle.extensions.trials.compare;

import dev.heddle.extensions.trials.outcome.Fact;
import dev.heddle.extensions.trials.outcome.FieldPath;
import dev.heddle.extensions.trials.play.Exchange;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The rule for replies that count the work of their request, such as the rows that an import has added. In a serial
 * order one request leaves nothing for the other. If they overlap, each may do a part of the same total.
 */
final class DividedWork {
    private static final String COUNT = "\\d{1,18}";

    private DividedWork() {}

    /** Returns the fields in which the replies of an overlap divide what one reply of a serial order has alone. */
    static SortedSet<FieldPath> fields(List<Exchange> overlapped, List<Exchange> serial) {
        SortedSet<FieldPath> fields = new TreeSet<>();
        for (Fact fact : ComparedRun.repliesOf(overlapped.stream())) {
            fact.fields().keySet().forEach(name -> fields.add(new FieldPath(fact.source(), name)));
        }
        fields.removeIf(path -> !isDivided(countsIn(overlapped, path), countsIn(serial, path)));
        return fields;
    }

    private static boolean isDivided(List<Long> parts, List<Long> serial) {
        if (parts.size() != 2 || serial.size() != 2) {
            return false;
        }
        return serial.contains(0L) && !parts.contains(0L) && serial.contains(parts.get(0) + parts.get(1));
    }

    /** Returns the counts that the replies have at a path, whichever request the path belongs to. */
    private static List<Long> countsIn(List<Exchange> exchanges, FieldPath path) {
        return ComparedRun.repliesOf(exchanges.stream()).stream()
                .filter(fact -> fact.source().part().equals(path.source().part()))
                .map(fact -> fact.fields().getOrDefault(path.field(), "")).filter(value -> value.matches(COUNT))
                .map(Long::valueOf).toList();
    }
}
