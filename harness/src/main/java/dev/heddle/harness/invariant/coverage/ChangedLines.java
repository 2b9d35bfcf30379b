package dev.heddle.harness.invariant.coverage;

import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The source lines that differ from an earlier version.
 *
 * @param since the name of that version
 * @param byFile the changes by the name of their file, without its directory. A class file records no more than that,
 *     and in Scala and Kotlin, the package need not match the directory.
 */
public record ChangedLines(String since, Map<String, List<Hunk>> byFile) {

    /**
     * Adjacent lines of the new version, numbered from 1.
     *
     * @param count the number of lines; 0 if lines were only deleted, just after {@code first}
     */
    public record Hunk(int first, int count) {
        private Stream<Integer> affected(NavigableSet<Integer> executable) {
            if (count == 0) {
                return Stream.of(executable.floor(first), executable.higher(first)).filter(Objects::nonNull);
            }
            Set<Integer> own = executable.subSet(first, first + count);
            // A declaration has no code, but a word such as "synchronized" affects the lines that use it.
            return own.isEmpty() ? executable.stream() : own.stream();
        }
    }

    /** Returns those of a file's executable lines that count as changed. */
    public Set<Integer> among(String file, NavigableSet<Integer> executable) {
        return byFile.getOrDefault(file, List.of()).stream().flatMap(hunk -> hunk.affected(executable))
                .collect(Collectors.toSet());
    }
}
