package dev.heddle.cli;

import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.harness.support.text.InertText;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.ScheduleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Writes user-specified files. */
final class TextFile {
    /** Standard output, which is never opened as a file: that would overwrite earlier output. */
    static final String STANDARD_OUTPUT = "/dev/stdout";

    private TextFile() {}

    /** Rejects an output path that is invalid, a directory, or a schedule. */
    static void check(String option, String name, String schedule) {
        if (name.isEmpty()) {
            throw new UsageException(option + " is empty; specify a file with " + option + " FILE");
        }
        try {
            if (Files.isDirectory(Path.of(name))) {
                throw new UsageException(option + ": '" + name + "' is a directory; specify a file, such as "
                        + Path.of(name).resolve("FILE"));
            } else if (isSchedule(Path.of(name), Path.of(schedule))) {
                throw new UsageException(option + " would overwrite the schedule '" + name + "'; specify another file");
            }
        } catch (InvalidPathException e) {
            throw new UsageException(option + ": '" + name + "' is not a valid path", e);
        }
    }

    /** Goes by the name, as a schedule has the same signature as a trace, even if the user has written it. */
    private static boolean isSchedule(Path output, Path input) {
        if (output.toAbsolutePath().normalize().equals(input.toAbsolutePath().normalize())) {
            return true;
        }
        return Files.exists(output) && ScheduleFile.hasExtension(output.toString());
    }

    /** Writes a file completely or not at all. */
    static void write(Environment environment, String option, String name, String text) {
        try {
            Path file = Path.of(name);
            if (file.equals(Path.of(STANDARD_OUTPUT))) {
                environment.out().print(InertText.of(text));
            } else {
                // The user may name a pipe, or a link to a file.
                if (Files.isRegularFile(file)) {
                    OutputFiles.requireReplaceable(file.toRealPath());
                }
                WholeFile.write(file, text);
            }
        } catch (IOException e) {
            throw new UsageException(option + ": '" + name + "' cannot be written (" + FileErrors.to(Path.of(name), e)
                    + "); specify another file", e);
        }
    }
}
