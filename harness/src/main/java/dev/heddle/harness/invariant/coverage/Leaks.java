package dev.heddle.harness.invariant.coverage;

import dev.heddle.harness.invariant.Leftover;
import dev.heddle.harness.support.text.Quantity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The resources that executions left behind, relative to their command counts.
 *
 * @param most for each {@linkplain Leftover#what origin}, the highest count left on any node, by command count
 */
public record Leaks(SortedMap<String, SortedMap<Integer, Integer>> most) {

    public static final Leaks NONE = new Leaks(new TreeMap<>());

    /** The key under which each execution records its number of commands, even if it left nothing behind. */
    private static final String ALL_EXECUTIONS = "";
    /**
     * The minimum number of unreleased resources from one allocation site that counts as a leak. The number must also
     * be a third higher than in executions with half as many commands.
     */
    private static final int FEWEST = 4;

    /** Returns the resources that one execution failed to release. */
    public static Leaks of(List<Leftover> leftovers, int commands) {
        return leftovers.stream().filter(left -> left.lasting() > 0)
                .map(left -> of(left.what().words(), commands, left.lasting()))
                .reduce(of(ALL_EXECUTIONS, commands, 0), Leaks::plus);
    }

    public static Leaks of(String what, int commands, int count) {
        return new Leaks(new TreeMap<>(Map.of(what, new TreeMap<>(Map.of(commands, count)))));
    }

    public Leaks plus(Leaks other) {
        SortedMap<String, SortedMap<Integer, Integer>> sum = new TreeMap<>(most);
        other.most.forEach((what, counts) -> {
            SortedMap<Integer, Integer> own = new TreeMap<>(sum.getOrDefault(what, counts));
            counts.forEach((commands, count) -> own.merge(commands, count, Math::max));
            sum.put(what, own);
        });
        return new Leaks(sum);
    }

    /** Returns a line for each allocation site whose unreleased resources grow with the number of commands. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        most.forEach((what, counts) -> {
            Map.Entry<Integer, Integer> peak = Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
            int half = counts.lastKey() / 2;
            // If no execution had about half as many commands, assume that each command left one resource behind.
            boolean comparable = !most.get(ALL_EXECUTIONS).subMap(half / 2 + 1, half + 1).isEmpty();
            int early = counts.headMap(half + 1).values().stream().reduce(comparable ? 0 : half, Math::max);
            if (peak.getValue() >= FEWEST && 3 * peak.getValue() >= 4 * early) {
                lines.add(Quantity.of(peak.getValue()) + " " + what + " are left after "
                        + Quantity.of(peak.getKey(), "command"));
            }
        });
        return lines;
    }
}
