package dev.heddle.harness.coverage;

import dev.heddle.harness.delivery.Message;
import dev.heddle.harness.delivery.Pending;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.At;
import dev.heddle.harness.event.Handover;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Event counts over many executions: messages and timers by the {@linkplain NodeView#mode mode} of the handling node,
 * mode changes, commands and faults.
 */
public final class Coverage {
    /** The mode of a node whose view has none. */
    public static final String NO_MODE = "any";
    private final Counts messages = new Counts();
    private final Counts timers = new Counts();
    private final Counts transitions = new Counts();
    private final Counts events = new Counts();
    private String[] modes = {};
    private long execution;

    /**
     * Begins an execution.
     *
     * @param number the execution's number, higher than those before
     */
    public void begin(World world, long number) {
        modes = new String[world.size()];
        execution = number;
    }

    /** Counts a step. */
    public void stepped(Action action, World world) {
        int acted = world.acted();
        String before = acted < 0 ? null : modes[acted];
        String kind = kind(action);
        if (action instanceof Pending pending) {
            Counts counts = action instanceof Message ? messages : timers;
            counts.add(pending.kind(), before == null ? NO_MODE : before, execution);
        } else if (!(At.plain(action.toEvent()) instanceof Handover)) {
            // Skips a fault during a delivery if the handler ended before the fault.
            events.add(kind, "", execution);
        }
        if (acted >= 0) {
            NodeView view = world.cluster().view(acted);
            String after = view == null ? null : view.mode();
            if (before != null && after != null && !after.equals(before)) {
                transitions.add(before + " -> " + after, kind, execution);
            }
            modes[acted] = after;
        }
    }

    private static String kind(Action action) {
        if (action instanceof Pending pending) {
            return pending.kind();
        }
        String line = At.plain(action.toEvent()).line();
        int space = line.indexOf(' ');
        return space < 0 ? line : line.substring(0, space);
    }

    /** Adds the counts of other executions. */
    public void add(Coverage other) {
        messages.addAll(other.messages);
        timers.addAll(other.timers);
        transitions.addAll(other.transitions);
        events.addAll(other.events);
    }

    /** Returns all counts as rows of texts, which {@link #addRow} reads. */
    public List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        groups().forEach((group, counts) -> rows.addAll(counts.rows(group)));
        return rows;
    }

    /** Merges a row in the format of {@link #rows}. */
    public void addRow(List<String> row) {
        groups().get(row.get(0)).addRow(row);
    }

    private SortedMap<String, Counts> groups() {
        return new TreeMap<>(Map.of(
                "message", messages, "timer", timers, "transition", transitions, "event", events));
    }

    /** Returns the number of deliveries of each kind of message, by the mode of the receiving node. */
    public SortedMap<String, SortedMap<String, Long>> messages() {
        return messages.sorted();
    }

    /** Returns the number of firings of each kind of timer or task, by the mode of its node. */
    public SortedMap<String, SortedMap<String, Long>> timers() {
        return timers.sorted();
    }

    /** Returns the number of changes from one mode to another, by the kind of event that caused them. */
    public SortedMap<String, SortedMap<String, Long>> transitions() {
        return transitions.sorted();
    }

    /** Returns every mode that occurred. */
    public SortedSet<String> modes() {
        SortedSet<String> modes = new TreeSet<>();
        messages().values().forEach(counts -> modes.addAll(counts.keySet()));
        timers().values().forEach(counts -> modes.addAll(counts.keySet()));
        modes.remove(NO_MODE);
        return modes;
    }

    /** Returns the number of commands and of each kind of fault. */
    public SortedMap<String, Long> events() {
        SortedMap<String, Long> sorted = new TreeMap<>();
        events.sorted().forEach((event, counts) -> sorted.put(event, counts.get("")));
        return sorted;
    }

    public Growth growth() {
        long[] combinations =
                LongStream.concat(Arrays.stream(messages.firsts()), Arrays.stream(timers.firsts())).toArray();
        return new Growth(messages.firstsOfKinds(), combinations, transitions.firstsOfKinds());
    }
}
