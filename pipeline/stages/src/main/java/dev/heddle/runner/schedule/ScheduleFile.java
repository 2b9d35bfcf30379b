package dev.heddle.runner.schedule;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.harness.schedule.ScheduleText;
import dev.heddle.harness.schedule.event.At;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.InputTextException;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UnknownCommandException;
import dev.heddle.runner.Nearest;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A schedule file.
 *
 * @param name the file, as the user named it
 * @param schedule the schedule to replay, whose header may differ from the file's
 */
public record ScheduleFile(String name, Schedule schedule, ScheduleText source) {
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
            String text = InputText.read(path, name, ScheduleFormat.MAX_MEBIBYTES);
            ScheduleText source = ScheduleFormat.parseText(text, name, Faults.VOCABULARY);
            return new ScheduleFile(name, source.schedule(), source);
        } catch (ScheduleException | InputTextException e) {
            throw new UsageException(e);
        } catch (IOException e) {
            throw new UsageException("cannot read '" + name + "': " + FileErrors.words(e), e);
        }
    }

    /** Returns the file to which Heddle has just written a schedule, without reading it. */
    public static ScheduleFile of(Path file, Schedule schedule) {
        return new ScheduleFile(file.toString(), schedule, ScheduleText.of(schedule));
    }

    /** Returns true if a file name has the extension of a schedule, in upper or lower case. */
    public static boolean hasExtension(String name) {
        return !stem(name).equals(name);
    }

    /** Returns a file name without the extension of a schedule. */
    public static String stem(String name) {
        return name.replaceFirst("(?i)\\.schedule$", "");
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
        } else if (hasExtension(name) || name.contains("/") || Files.isRegularFile(Path.of(name))) {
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
        } catch (UnknownCommandException e) {
            String where = IntStream.rangeClosed(1, schedule.events().size())
                    .filter(event -> At.plain(schedule.events().get(event - 1)) instanceof Command command
                            && command.text().equals(e.command()))
                    .mapToObj(this::location).findFirst().orElse(name);
            throw new UsageException(where + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException | HookError e) {
            throw new UsageException(name + ": " + e.getMessage(), e);
        }
    }

    public ScheduleOrigin origin() {
        return source.origin();
    }

    public Path path() {
        return Path.of(name);
    }

    public ScheduleFile withHeader(Header header) {
        return new ScheduleFile(name, new Schedule(header, schedule.events()), source);
    }

    /** Returns the line number of an event; both are 1-based. */
    public int line(int event) {
        return source.eventLines().get(event - 1);
    }

    /** Returns the location of an event as {@code file:line}. */
    public String location(int event) {
        return name + ":" + line(event);
    }

    /** Returns the text of an event. */
    public String text(int event) {
        return schedule.events().get(event - 1).line();
    }

    /**
     * Describes an event whose text may include a comment, so that a replay may pass only because the event differs
     * from the intended one. Commands are left out, because the scenario's own commands tell more about them.
     */
    public Optional<String> possibleComment() {
        return source.eventsWithPossibleComment().stream()
                .filter(event -> !(At.plain(schedule.events().get(event - 1)) instanceof Command)).findFirst()
                .map(event -> "a '#' in " + location(event) + " was read as text, but may begin a comment; give the"
                        + " comment a line of its own, or write \\u0023");
    }
}
