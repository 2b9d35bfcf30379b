package dev.heddle.minimizer;

import dev.heddle.harness.event.Handover;
import dev.heddle.harness.schedule.Event;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The ordering of executions by size.
 *
 * <p>The main criterion is the number of deliveries and external events, including those of a
 * {@linkplain Execution#recoveryPhaseEvents recovery phase}. Ties are broken by the number of external events (a fault
 * is less likely than a late delivery), by the cluster size, and then by readability. The order is total for schedules
 * with the same header.
 */
public final class Size {
    /** The ordering by the number of deliveries and external events only. */
    static final Comparator<Execution> BY_COUNT = Comparator.comparingInt(Size::total);

    /** The full ordering. */
    public static final Comparator<Execution> ORDER = BY_COUNT
            .thenComparingInt(e -> e.schedule().externals())
            .thenComparingInt(e -> e.schedule().header().nodes())
            .thenComparingLong(Size::clients)
            .thenComparingInt(Size::lateBoots)
            .thenComparingInt(Size::switches)
            .thenComparingInt(Size::disorder)
            .thenComparingInt(Size::delays)
            .thenComparingLong(e -> occurrences(e.events()))
            .thenComparing(e -> text(e.events()));

    /** The execution length that corresponds to an effort of 1. */
    private static final double USUAL_LENGTH = 25;

    private Size() {}

    /**
     * Returns the effort worth spending to find a shorter execution, as a multiple of the usual effort, clamped to
     * these bounds. Like the number of possible small changes, it grows with the square of the length.
     */
    static double effort(Execution execution, double min, double max) {
        double length = total(execution) / USUAL_LENGTH;
        return Math.min(max, Math.max(min, length * length));
    }

    /** Returns the number of deliveries plus the number of external events; a boot counts as one of each. */
    public static int total(Execution execution) {
        return total(execution.events()) + total(execution.recoveryPhaseEvents());
    }

    static int total(List<Event> events) {
        int total = 0;
        for (int i = 0; i < events.size(); i++) {
            total += EventShape.weight(events.get(i));
        }
        return total;
    }

    /** Returns the sum of the client numbers of all commands, which favors c1 over c2. */
    private static long clients(Execution execution) {
        long sum = 0;
        for (Event event : execution.events()) {
            String client = EventShape.client(event);
            sum += client == null ? 0 : new BigInteger("0" + client.replaceAll("\\D", "")).longValue();
        }
        return sum;
    }

    private static int lateBoots(Execution execution) {
        int sum = 0;
        for (int i = 0; i < execution.events().size(); i++) {
            sum += EventShape.boot(execution.events().get(i)) ? i : 0;
        }
        return sum;
    }

    /** Counts the switches between nodes in consecutive events, ignoring boots. */
    public static int switches(Execution execution) {
        int switches = 0;
        String running = null;
        for (String node : acting(execution)) {
            if (!node.equals(running)) {
                switches++;
                running = node;
            }
        }
        return switches;
    }

    /** Returns the number of node pairs whose first events are not in name order. */
    private static int disorder(Execution execution) {
        List<Integer> first =
                acting(execution).stream().distinct().map(execution.nodes()::indexOf).toList();
        int pairs = 0;
        for (int i = 0; i < first.size(); i++) {
            for (int j = i + 1; j < first.size(); j++) {
                pairs += first.get(i) > first.get(j) ? 1 : 0;
            }
        }
        return pairs;
    }

    /** Returns the sum of the distances from causes to their effects, ignoring boots. */
    private static int delays(Execution execution) {
        int sum = 0;
        for (int i = 0; i < execution.steps().size(); i++) {
            int cause = execution.steps().get(i).cause();
            sum += cause < 0 || EventShape.boot(execution.events().get(cause)) ? 0 : i - cause;
        }
        return sum;
    }

    /** Returns the nodes that ran, in event order, ignoring boots. */
    public static List<String> acting(Execution execution) {
        List<String> nodes = new ArrayList<>();
        for (int i = 0; i < execution.events().size(); i++) {
            String node = execution.steps().get(i).node();
            if (node != null && !EventShape.boot(execution.events().get(i))) {
                nodes.add(node);
            }
        }
        return nodes;
    }

    private static long occurrences(List<Event> events) {
        return events.stream()
                .map(EventShape::handover)
                .filter(Objects::nonNull)
                .mapToLong(Handover::occurrence)
                .sum();
    }

    /** Returns the text of the events, preceded by its length. */
    private static String text(List<Event> events) {
        StringBuilder text = new StringBuilder();
        events.forEach(e -> text.append(e.line()).append('\n'));
        return String.format("%09d", text.length()) + text;
    }
}
