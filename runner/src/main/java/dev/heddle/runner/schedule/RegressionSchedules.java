package dev.heddle.runner.schedule;

import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A directory of schedules, possibly for several scenarios.
 *
 * @param target selects schedules by target name
 */
public record RegressionSchedules(Path directory, Predicate<String> target) {
    private static final String SUFFIX = ".schedule";

    /** Returns the schedules that name a selected target or no target, sorted by path. */
    public List<Path> schedules() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX)).filter(this::isOurs).sorted().toList();
        } catch (IOException e) {
            throw new UsageException("cannot read the regression directory " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Returns the target that a schedule names, without parsing its events. */
    public static Optional<String> targetOf(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines()
                    .takeWhile(line -> !line.isEmpty())
                    .filter(line -> line.startsWith("target:"))
                    .map(line -> line.substring("target:".length()).strip())
                    .findFirst();
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** Returns the path of a schedule within the directory. */
    public String name(Path schedule) {
        return directory.relativize(schedule).toString().replace('\\', '/');
    }

    private boolean isOurs(Path file) {
        return targetOf(file).map(target::test).orElse(true);
    }
}
