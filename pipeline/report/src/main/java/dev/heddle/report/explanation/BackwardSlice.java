package dev.heddle.report.explanation;

import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.Note.Kind;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The steps from which some others follow: the one that sent a step's message, and those that wrote what it reads
 * (Korel and Laski, 1988). Each chain ends at a command or a fault, and the nearest steps are taken first.
 */
final class BackwardSlice {
    private static final int MAX_STEPS = 5;
    /** The most steps that are visited, including those that have no description. */
    private static final int MAX_VISITS = 300;

    private BackwardSlice() {}

    static SortedSet<Integer> from(Collection<Integer> roots, Sentences sentences) {
        AnnotatedExecution execution = sentences.execution();
        int first = IntStream.range(0, execution.size()).filter(execution::isIntervention).findFirst().orElse(0);
        SortedSet<Integer> slice = new TreeSet<>();
        Set<Integer> visited = new HashSet<>();
        Deque<Integer> open = new ArrayDeque<>(roots);
        while (!open.isEmpty() && slice.size() < MAX_STEPS && visited.size() < MAX_VISITS) {
            int step = open.remove();
            if (step < first || visited.contains(step)) {
                continue;
            }
            visited.add(step);
            boolean isNew = slice.stream().noneMatch(sentences.alike(step)::contains);
            if (sentences.of(step).weight() >= Sentences.MINOR && isNew) {
                slice.add(step);
            }
            boolean beginsChain =
                    execution.isIntervention(step) || execution.isRoutineTimer(step) || execution.isOfMainThread(step);
            if (!beginsChain) {
                open.add(execution.cause(step));
                open.addAll(writersOf(step, execution));
            }
        }
        return slice;
    }

    private static List<Integer> writersOf(int reader, AnnotatedExecution execution) {
        return execution.notes(reader).stream().filter(note -> note.kind() == Kind.READ).map(Note::about).distinct()
                .map(variable -> lastWriter(variable, reader, execution)).toList();
    }

    private static int lastWriter(String variable, int reader, AnnotatedExecution execution) {
        return IntStream.iterate(reader - 1, step -> step >= 0, step -> step - 1)
                .filter(step -> execution.notes(step).stream()
                        .anyMatch(note -> note.kind() == Kind.WRITE && note.about().equals(variable)))
                .findFirst().orElse(-1);
    }
}
