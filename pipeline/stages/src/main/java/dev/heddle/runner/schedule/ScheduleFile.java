package dev.heddle.runner.schedule;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.runner.Nearest;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A schedule file with the line number of each event.
 *
 * @param name the file, as the user named it
 * @param lines the 1-based line number of each event
 */
public record ScheduleFile(String name, Schedule schedule, List<Integer> lines, ScheduleOrigin origin) {
    /** Reads a schedule file. An unreadable file causes a {@link UsageException}. */
    public static ScheduleFile read(String name) {
        try {
            Path path = pathOf(name);
            if (!Files.exists(path)) {
                throw new UsageException("cannot find file '" + name + "'");
            } else if (!Files.isRegularFile(path)) {
                throw new UsageException("'" + name + "' is not a file; specify a schedule, such as "
                        + path.resolve("found.schedule"));
            }
            Schedule schedule = ScheduleFormat.read(path, Faults.VOCABULARY);
            String text = Files.readString(path);
            return new ScheduleFile(name, schedule, linesOfEvents(text.lines().toList()), ScheduleOrigin.of(text));
        } catch (ScheduleException e) {
            throw new UsageException(e);
        } catch (IOException e) {
            throw new UsageException("cannot read '" + name + "': " + FileErrors.words(e), e);
        }
    }

    /** Returns the file to which Heddle has just written a schedule, without reading it. */
    public static ScheduleFile of(Path file, Schedule schedule) {
        String text = ScheduleFormat.write(schedule);
        return new ScheduleFile(file.toString(), schedule, linesOfEvents(text.lines().toList()),
                ScheduleOrigin.of(text));
    }

    /** Returns the path that a user has named. An invalid path causes a {@link UsageException}. */
    public static Path pathOf(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw new UsageException("'" + name + "' is not a valid path", e);
        }
    }

    /**
     * Parses a schedule that is embedded in another file.
     *
     * @param location the location to show in error messages
     */
    public static Schedule parse(String location, String text) {
        try {
            return ScheduleFormat.parse(text, location, Faults.VOCABULARY);
        } catch (ScheduleException e) {
            throw new UsageException(e);
        }
    }

    /**
     * Reads an argument that is a schedule or a target. Returns null if it is a target.
     *
     * @param targets the names of the bundled targets
     * @param ownTargets true if the argument may be the name of a scenario class
     */
    public static @Nullable Schedule orTarget(List<String> targets, String name, boolean ownTargets) {
        if (targets.contains(name)) {
            return null;
        } else if (name.endsWith(".schedule") || name.contains("/") || Files.isRegularFile(Path.of(name))) {
            return read(name).schedule();
        } else if (!ownTargets && !name.contains(".")) {
            throw new UsageException(Nearest.unknown("target or schedule", name, targets)
                    + "; specify a schedule file, or a scenario class with --classpath JARS");
        }
        return null;
    }

    /**
     * Runs code that replays the schedule. Throws a {@link UsageException} if the target does not recognize one of its
     * nodes or commands.
     */
    public <T> T followed(Supplier<T> work) {
        try {
            return work.get();
        } catch (Replayer.UnknownNodeException e) {
            throw new UsageException(location(e.event()) + ": " + e.getMessage() + e.hint(), e);
        } catch (IllegalArgumentException | HookError e) {
            throw new UsageException(name + ": " + e.getMessage(), e);
        }
    }

    private static List<Integer> linesOfEvents(List<String> text) {
        List<Integer> lines = new ArrayList<>();
        int first = text.indexOf("") + 1;
        for (int i = first; i < text.size(); i++) {
            if (!text.get(i).isEmpty() && !text.get(i).startsWith("#")) {
                lines.add(i + 1);
            }
        }
        return lines;
    }

    public Path path() {
        return Path.of(name);
    }

    public ScheduleFile withHeader(Header header) {
        return new ScheduleFile(name, new Schedule(header, schedule.events()), lines, origin);
    }

    /** Returns the line number of an event; both are 1-based. */
    public int line(int event) {
        return lines.get(event - 1);
    }

    /** Returns the location of an event as {@code file:line}. */
    public String location(int event) {
        return name + ":" + line(event);
    }

    /** Returns the text of an event. */
    public String text(int event) {
        return schedule.events().get(event - 1).line();
    }
}
