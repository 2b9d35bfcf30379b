package dev.heddle.report.explanation;

import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.support.text.InertText;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The lines that the system under test has logged in a failing execution, with the faults between them.
 *
 * @param remarks sentences about what the log lacks
 */
public record SystemLog(List<Entry> entries, List<String> remarks) {
    public static final SystemLog EMPTY = new SystemLog(List.of(), List.of());

    /** The level of an entry for a fault, or for the end of one. */
    static final String FAULT = "FAULT";

    /**
     * A line of the log.
     *
     * @param level a level such as {@code DEBUG}, {@code OUT} or {@code ERR} for printed text, or {@code FAULT}
     * @param location the line and method that logs it, or an empty string
     * @param isNew true if the nearest passing execution has no line like it
     */
    public record Entry(Origin origin, String level, String text, String location, boolean isNew) {
        /** Returns true for a fault, a problem and a new line, which a page keeps if it has no room for all. */
        public boolean isImportant() {
            return isNew || level.matches("FAULT|ERROR|WARN");
        }

        Entry asNew() {
            return new Entry(origin, level, text, location, true);
        }
    }

    /**
     * The step that has logged a line.
     *
     * @param step its 1-based number
     * @param time its simulated time, such as {@code 5.001s}, or an empty string
     * @param node the node, or an empty string for a fault
     * @param source the actor or thread
     */
    public record Origin(int step, String time, String node, String source) {}

    /** Returns the whole log as the contents of a file. */
    public String text() {
        String header = OutputFiles.SYSTEM_LOG_HEADER + "\n# step, simulated time, level, actor or thread, message;"
                + " * marks the lines that the nearest passing execution lacks\n";
        return header + remarks.stream().map(remark -> "# " + remark + "\n").collect(Collectors.joining())
                + entries.stream().map(SystemLog::lineOf).collect(Collectors.joining());
    }

    private static String lineOf(Entry entry) {
        Origin origin = entry.origin;
        String line = String.join(" ", entry.isNew ? "*" : " ", String.valueOf(origin.step), origin.time, entry.level,
                origin.source, entry.text);
        return InertText.of(entry.location.isEmpty() ? line : line + "  [" + entry.location + "]") + "\n";
    }
}
