package dev.heddle.maven;

import dev.heddle.harness.fuzz.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The failures of goal <code>fuzz</code> in one build, one per line, for goal <code>verify</code>.
 *
 * @param build the plugin context, which lasts for one build
 */
record FailureFile(Path file, Map<Object, Object> build) {
    private static final String NAME = "failures.txt";

    static FailureFile in(Path folder, Map<Object, Object> build) {
        return new FailureFile(folder.resolve(NAME), build);
    }

    /**
     * Adds failures. The first call in a build removes those of earlier builds. There is no file if
     * nothing failed.
     */
    void add(List<String> lines) throws IOException {
        if (build.put(file.toString(), Boolean.TRUE) == null) {
            Files.deleteIfExists(file);
        }
        if (!lines.isEmpty()) {
            Files.createDirectories(file.getParent());
            List<String> all = Stream.concat(lines().stream(), lines.stream()).toList();
            WholeFile.write(file, String.join("\n", all) + "\n");
        }
    }

    /** Returns true if the goal <code>fuzz</code> has run in this build. */
    boolean wasSearched() {
        return build.containsKey(file.toString());
    }

    List<String> lines() throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
