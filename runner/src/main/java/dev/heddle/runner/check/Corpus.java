package dev.heddle.runner.check;

import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A folder of schedules, possibly of several scenarios.
 *
 * @param scenario the scenario under test
 */
record Corpus(Path folder, ScenarioName scenario) {
    private static final String SUFFIX = ".schedule";

    /** Returns the schedules that name this scenario or no target, sorted by path. */
    List<Path> schedules() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX)).filter(this::isOurs).sorted().toList();
        } catch (IOException e) {
            throw new UsageException("the corpus " + folder + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the path of a schedule within the folder. */
    String name(Path schedule) {
        return folder.relativize(schedule).toString().replace('\\', '/');
    }

    private boolean isOurs(Path file) {
        try {
            List<String> targets = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines()
                    .takeWhile(line -> !line.isEmpty())
                    .filter(line -> line.startsWith("target:"))
                    .map(line -> line.substring("target:".length()).strip())
                    .toList();
            return targets.isEmpty() || targets.stream().anyMatch(scenario::isNamedBy);
        } catch (IOException e) {
            throw new UsageException(file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
