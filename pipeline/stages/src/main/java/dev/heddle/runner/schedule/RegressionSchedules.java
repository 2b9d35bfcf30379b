package dev.heddle.runner.schedule;

import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.InputText;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A directory of schedules, possibly for several scenarios.
 *
 * @param target selects schedules by target name
 */
public record RegressionSchedules(Path directory, Predicate<String> target) {
    /** The part of a file that is read to recognize it, which leaves room for long comments and headers. */
    private static final int BEGINNING_BYTES = 1 << 20;

    /**
     * Returns the schedules that name a selected target or no target, sorted by path. Follows symbolic links.
     *
     * @throws UsageException if anything that may be or contain a schedule cannot be read
     */
    public List<Path> schedules() {
        Path nearest = directory;
        while (nearest.getParent() != null && Files.notExists(nearest, LinkOption.NOFOLLOW_LINKS)) {
            nearest = nearest.getParent();
        }
        try {
            requireNoBrokenLink(nearest);
            if (Files.notExists(directory)) {
                return List.of();
            }
            return schedulesIn(directory, new HashSet<>()).stream().filter(this::isOurs).sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            throw new UsageException("cannot read the regression directory " + directory + ": " + FileErrors.words(e)
                    + "; make it readable, or move it elsewhere", e);
        }
    }

    /** @param visited the real paths of the directories so far, to which a link may lead back */
    private static List<Path> schedulesIn(Path directory, Set<Path> visited) throws IOException {
        if (!visited.add(directory.toRealPath())) {
            return List.of();
        }
        List<Path> schedules = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                requireNoBrokenLink(entry);
                if (Files.readAttributes(entry, BasicFileAttributes.class).isDirectory()) {
                    schedules.addAll(schedulesIn(entry, visited));
                } else if (Files.isRegularFile(entry) && isSchedule(entry)) {
                    schedules.add(entry);
                }
            }
        }
        return schedules;
    }

    private static void requireNoBrokenLink(Path path) throws IOException {
        if (Files.isSymbolicLink(path) && !Files.exists(path)) {
            throw new UsageException("cannot look for regression schedules in " + path + ": it is a symbolic link to "
                    + Files.readSymbolicLink(path) + ", which leads to no file; correct the link, or delete it");
        }
    }

    /** Returns true for a file that is named like a schedule, or that begins like one, such as x.schedule.txt. */
    private static boolean isSchedule(Path file) throws IOException {
        return ScheduleFile.hasExtension(file.toString())
                || ScheduleFormat.isSchedule(InputText.beginning(file, BEGINNING_BYTES));
    }

    /** Returns the target that a schedule names, without parsing its events. */
    public static Optional<String> targetOf(Path file) {
        try {
            return ScheduleFormat.targetOf(InputText.beginning(file, BEGINNING_BYTES));
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.words(e), e);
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
