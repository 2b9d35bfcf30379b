package dev.heddle.harness.fuzz;

import dev.heddle.harness.coverage.Leaks;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.ExecutionEnd;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Writes the counts of executions as text, for other processes. Each line has a name and values, with tabs between. */
public final class TallyFormat {
    private TallyFormat() {}

    /** Returns the lines of a tally. */
    public static List<String> write(Tally tally) {
        List<String> lines = new ArrayList<>();
        lines.add(line("executions", tally.executions()));
        lines.add(line("deliveries", tally.deliveries()));
        lines.add(line("commands", tally.commands()));
        lines.add(line("answers", tally.answers()));
        lines.add(line("nanos", tally.nanos()));
        Extent extent = tally.extent();
        lines.add(line("virtual-millis", extent.totalMillis(), extent.shortestMillis(), extent.longestMillis()));
        extent.ends().forEach((end, count) -> lines.add(line("ended", end, count)));
        lines.add(line("with-faults", extent.withFaults()));
        extent.remarks().forEach(
                (remark, count) -> lines.add(line("remark", remark.topic(), remark.subject(), remark.text(), count)));
        extent.leaks().most().forEach(
                (what, counts) -> counts.forEach((commands, count) -> lines.add(line("left", what, commands, count))));
        extent.causes().forEach((cause, count) -> lines.add(line("cause", cause, count)));
        return lines;
    }

    private static String line(String name, Object... values) {
        StringBuilder line = new StringBuilder(name);
        for (Object value : values) {
            line.append('\t').append(value.toString().replaceAll("[\\t\\r\\n]", " "));
        }
        return line.toString();
    }

    /** Reads the lines of a tally. Ignores lines with other names. */
    public static Tally read(List<String> lines) {
        Map<String, Long> numbers = new HashMap<>();
        long[] millis = new long[3];
        SortedMap<ExecutionEnd, Long> ends = new TreeMap<>();
        SortedMap<String, Long> causes = new TreeMap<>();
        SortedMap<Remark, Long> remarks = new TreeMap<>();
        Leaks leaks = Leaks.NONE;
        for (String line : lines) {
            String[] parts = line.split("\t", -1);
            switch (parts[0]) {
                case "executions", "deliveries", "commands", "answers", "nanos", "with-faults" ->
                    numbers.put(parts[0], Long.parseLong(parts[1]));
                case "virtual-millis" -> Arrays.setAll(millis, i -> Long.parseLong(parts[i + 1]));
                case "ended" -> ends.put(ExecutionEnd.valueOf(parts[1]), Long.parseLong(parts[2]));
                case "remark" ->
                    remarks.put(new Remark(Remark.Topic.valueOf(parts[1]), parts[2], parts[3]),
                            Long.parseLong(parts[4]));
                case "left" ->
                    leaks = leaks.plus(Leaks.of(parts[1], Integer.parseInt(parts[2]), Integer.parseInt(parts[3])));
                case "cause" -> causes.put(parts[1], Long.parseLong(parts[2]));
                default -> {}
            }
        }
        Function<String, Long> number = name -> numbers.getOrDefault(name, 0L);
        Extent extent =
                new Extent(millis[0], millis[1], millis[2], ends, number.apply("with-faults"), remarks, leaks, causes);
        return new Tally(number.apply("executions"), number.apply("deliveries"), number.apply("commands"),
                number.apply("answers"), extent, number.apply("nanos"));
    }
}
