package dev.heddle.report.explanation;

import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.log.Note;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The writes by which a library has produced a wrong value: those of the facts that a violation shows, or else those of
 * the files from which a violating node has restarted.
 */
final class LibraryWrites {
    /** The most methods that are shown as writers of one file. */
    private static final int MAX_WRITERS = 3;

    private final AnnotatedExecution execution;
    private final Violation violation;
    private final int end;
    private final List<Write> writes = new ArrayList<>();

    /** @param note a {@link Note#WRITER} note */
    private record Write(int step, String node, Note note) {
        String subject() {
            return note.about().substring(Note.WRITER.length());
        }

        String callers() {
            return ((String) note.clause().arguments().get(1)).replaceFirst(":\\d+", "");
        }
    }

    LibraryWrites(AnnotatedExecution execution, Violation violation) {
        this.execution = execution;
        this.violation = violation;
        end = execution.end(violation);
        for (int step = 0; step <= end; step++) {
            String node = execution.step(step).nodeName();
            for (Note note : execution.notes(step)) {
                if (note.about().startsWith(Note.WRITER) && node != null && violation.nodes().contains(node)) {
                    writes.add(new Write(step, node, note));
                }
            }
        }
    }

    BadState ofFacts() {
        Map<String, Write> lastByNode = new HashMap<>();
        writes.stream().filter(write -> violation.evidence().values().contains(write.subject()))
                .forEach(write -> lastByNode.put(write.node, write));
        List<Write> shown = lastByNode.values().stream().sorted(Comparator.comparingInt(Write::step)).toList();
        return new BadState(shown.stream().map(write -> "State: " + describe(write)).toList(), stepsOf(shown));
    }

    BadState ofFiles() {
        if (violation.nodes().size() != 1) {
            return BadState.UNKNOWN;
        }
        String node = violation.nodes().get(0);
        int restart = IntStream.rangeClosed(0, end).filter(step -> execution.event(step) instanceof Recover
                && execution.event(step).nodes().contains(node)).max().orElse(-1);
        List<String> lines = new ArrayList<>();
        List<Write> shown = new ArrayList<>();
        for (String file : filesUsedSince(restart, node)) {
            lines.add("State: " + node + " has restarted from " + file + ", which these calls wrote last:");
            for (Write write : lastWriters(file, restart)) {
                lines.add("  " + describe(write));
                shown.add(write);
            }
        }
        return new BadState(lines, stepsOf(shown));
    }

    /** Returns the files that the new process has used and an earlier one has written, the last written first. */
    private List<String> filesUsedSince(int restart, String node) {
        List<String> used = IntStream.rangeClosed(Math.max(0, restart), end)
                .filter(step -> node.equals(execution.step(step).nodeName())).boxed()
                .flatMap(step -> execution.notes(step).stream()).map(Note::about).toList();
        return writes.stream().filter(write -> write.step < restart)
                .sorted(Comparator.comparingInt(Write::step).reversed()).map(Write::subject).distinct()
                .filter(file -> file.startsWith("/") && used.contains(file)).limit(BadState.MAX_VALUES).toList();
    }

    /** Returns the last write by each of the last few callers, in their order. A helper's own lines count as one. */
    private List<Write> lastWriters(String file, int restart) {
        Map<String, Write> byCallers = new LinkedHashMap<>();
        for (Write write : writes) {
            if (write.step < restart && write.subject().equals(file)) {
                byCallers.remove(write.callers());
                byCallers.put(write.callers(), write);
            }
        }
        return byCallers.values().stream().skip(Math.max(0, byCallers.size() - MAX_WRITERS)).toList();
    }

    private String describe(Write write) {
        return "in " + BadState.nameOf(write.step, execution) + ", " + write.node + " " + write.note.clause().words();
    }

    private static List<Integer> stepsOf(List<Write> writes) {
        return writes.stream().map(Write::step).distinct().toList();
    }
}
