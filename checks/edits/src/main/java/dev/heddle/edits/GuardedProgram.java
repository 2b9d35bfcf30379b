package dev.heddle.edits;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.stream.Stream;

/**
 * A program with a bug and its fix, and the schedule that shows the bug.
 *
 * @param buggy the text of the schedule that selects the bug
 * @param fixed the same schedule, with headers that select the fix
 */
record GuardedProgram(String name, List<Path> sources, String buggy, String fixed) {
    /** Reads the columns of a line of programs.txt. */
    static GuardedProgram of(Path root, List<String> columns) throws IOException {
        String buggy = Files.readString(root.resolve(columns.get(1)));
        if (columns.size() > 3) {
            buggy = withTarget(buggy, columns.get(3));
        }
        String fixed = buggy.replaceFirst("(?m)^bugs: .*\n", "");
        if (columns.size() > 4) {
            fixed = withTarget(fixed, columns.get(4));
        }
        return new GuardedProgram(columns.getFirst(), files(root, columns.get(2)), buggy, fixed);
    }

    private static String withTarget(String schedule, String target) {
        return schedule.replaceFirst("(?m)^target: .*", "target: " + target);
    }

    private static List<Path> files(Path root, String glob) throws IOException {
        PathMatcher matcher = root.getFileSystem().getPathMatcher("glob:" + glob);
        try (Stream<Path> files = Files.walk(root.resolve(glob.replaceFirst("[*{].*", "")))) {
            return files.filter(file -> matcher.matches(root.relativize(file))).sorted().toList();
        }
    }
}
