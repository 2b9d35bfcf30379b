package dev.heddle.runner.save;

import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.support.file.RunDirectory;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.SystemLog;
import dev.heddle.report.page.ReportPage;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The files of one run. If its directory is no longer writable, the system's temporary directory is used; if that
 * fails too, schedules are printed, so that no failure is lost.
 */
public final class RunFiles {
    private final Consumer<String> notes;
    private final Map<String, Integer> used = new HashMap<>();
    private final Header header;
    private Path out;
    private @Nullable Path directory;
    private boolean hasMoved;

    private RunFiles(Consumer<String> notes, Header header, Path out, @Nullable Path directory) {
        this.notes = notes;
        this.header = header;
        this.out = out;
        this.directory = directory;
    }

    /**
     * Returns the files of a run in a new directory under {@code out}, which is created when the first file is written.
     *
     * @throws UsageException if no file can be written there
     */
    public static RunFiles below(String out, Header header, Consumer<String> notes) {
        return new RunFiles(notes, header, requireWritable(out), null);
    }

    /**
     * Returns the {@code --out} directory, which need not exist yet.
     *
     * @throws UsageException if no file can be written there
     */
    public static Path requireWritable(String out) {
        return requireWritable("--out", out);
    }

    /** Like {@link #requireWritable(String)}, for the directory of another option. */
    public static Path requireWritable(String option, String out) {
        String usage = "with " + option + " DIR";
        if (out.isEmpty()) {
            throw new UsageException(option + " is empty; specify a directory " + usage);
        }
        try {
            Path path = Path.of(out);
            Files.delete(Files.createTempFile(existing(path.toAbsolutePath()), ".heddle-", ".tmp"));
            return path;
        } catch (InvalidPathException e) {
            throw new UsageException(option + " '" + out + "' is not a valid path; specify a directory " + usage, e);
        } catch (IOException e) {
            throw new UsageException("cannot write to '" + out + "' (" + FileErrors.in(Path.of(out), e)
                    + "); specify another directory " + usage, e);
        }
    }

    /**
     * {@linkplain OutputFiles#deleteEarlier Deletes} earlier results with matching names from a directory.
     *
     * @throws UsageException if that fails
     */
    public static void deleteEarlier(Path directory, Predicate<String> names) {
        try {
            OutputFiles.deleteEarlier(directory, names);
        } catch (IOException e) {
            throw new UsageException("cannot delete the results of an earlier run in " + directory + ": "
                    + FileErrors.words(e) + "; delete them manually", e);
        }
    }

    /**
     * Makes room for files that a run will write at its end, by deleting those of an earlier run.
     *
     * @throws UsageException if one of the names belongs to a file that Heddle did not write
     */
    public static void claim(Path directory, Collection<String> names) {
        deleteEarlier(directory, names::contains);
        try {
            for (String name : names) {
                OutputFiles.requireReplaceable(directory.resolve(name));
            }
        } catch (IOException e) {
            throw new UsageException(FileErrors.words(e) + "; move it, or choose another directory for the results", e);
        }
    }

    /**
     * Deletes a file from the directories of earlier runs with the same target, bugs and seed.
     *
     * @throws UsageException if that fails
     */
    public void deleteFromEarlierRuns(String name) {
        try {
            RunDirectory.existing(out, header.target(), header.bugs(), header.seed())
                    .forEach(earlier -> deleteEarlier(earlier, name::equals));
        } catch (IOException e) {
            throw new UsageException(
                    "cannot list " + out + ": " + FileErrors.words(e) + "; specify another directory with --out DIR",
                    e);
        }
    }

    /** Returns the files of a run in exactly this directory; files from earlier runs are replaced. */
    public static RunFiles in(Path directory, Header header, Consumer<String> notes) {
        return new RunFiles(notes, header, directory, directory);
    }

    private static Path existing(Path directory) {
        return Files.exists(directory) || directory.getParent() == null ? directory : existing(directory.getParent());
    }

    /** Saves a schedule. Returns the file, or null if the schedule could only be printed. */
    public @Nullable Path saveSchedule(String name, String content) {
        Path file = save(name, content);
        if (file == null) {
            notes.accept(name + " could not be saved; its content is:\n" + content);
        }
        return file;
    }

    /** Saves a schedule under the next unused name that starts with the given prefix. */
    public @Nullable Path saveNext(String word, String content) {
        int count = used.merge(word, 1, Integer::sum);
        return saveSchedule(name(word, count - 1, ".schedule"), content);
    }

    /** Returns the file name for a 0-based index: found, found-2, … */
    public static String name(String word, int index, String suffix) {
        return word + (index == 0 ? "" : "-" + (index + 1)) + suffix;
    }

    /** Saves a file. Returns it, or null if that failed. */
    public @Nullable Path save(String name, String content) {
        return save(name, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Saves a nonessential file, so an error only produces a note. Returns the file, or null. */
    public @Nullable Path saveOptional(String name, Supplier<Optional<String>> content) {
        try {
            return content.get().map(text -> save(name, text)).orElse(null);
        } catch (HookError | RuntimeException e) {
            notes.accept(name + " could not be generated: " + e);
            return null;
        }
    }

    /** Saves the whole log of a failing execution beside its page, unless the system has logged nothing. */
    public void saveLog(String pageName, Explanation explanation) {
        SystemLog log = explanation.figures().log();
        if (!log.entries().isEmpty()) {
            save(ReportPage.logNameFor(pageName), log.text());
        }
    }

    /** Saves a binary file. Returns it, or null if that failed. */
    public @Nullable Path save(String name, byte[] content) {
        return write(name, directory -> content);
    }

    /** Saves a file that contains paths relative to its directory. Returns it, or null if that failed. */
    public @Nullable Path saveRelative(String name, Function<Path, String> content) {
        return write(name, directory -> content.apply(directory).getBytes(StandardCharsets.UTF_8));
    }

    private @Nullable Path write(String name, Function<Path, byte[]> content) {
        try {
            Path parent = directory();
            return OutputFiles.write(parent.resolve(name), content.apply(parent));
        } catch (IOException | UnsupportedOperationException e) {
            String problem = "cannot write " + name + " under " + out + ": " + FileErrors.words(e);
            boolean moved = moveToTemporaryDirectory();
            notes.accept(problem + (moved ? "; trying " + out : ""));
            return moved ? write(name, content) : null;
        }
    }

    /** Switches to a new directory that only this user can read. Returns false if that fails, or was done before. */
    private boolean moveToTemporaryDirectory() {
        if (hasMoved) {
            return false;
        }
        try {
            out = Files.createTempDirectory(Path.of(System.getProperty("java.io.tmpdir")), "heddle-run-");
        } catch (IOException e) {
            return false;
        }
        directory = out;
        hasMoved = true;
        return true;
    }

    /** Deletes a saved file, if there is one. */
    void delete(@Nullable Path file) {
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            notes.accept("cannot delete " + file + ", which is obsolete; delete it manually: " + FileErrors.words(e));
        }
    }

    /** Renames a saved file within its directory. Returns its new path. */
    public Path rename(Path file, String name) {
        try {
            OutputFiles.requireReplaceable(file.resolveSibling(name));
            return Files.move(file, file.resolveSibling(name), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            notes.accept("cannot rename " + file + " to " + name + ": " + FileErrors.words(e));
            return file;
        }
    }

    /** Returns the run's directory, unless no file has needed it yet. */
    public Optional<Path> existingDirectory() {
        return Optional.ofNullable(directory);
    }

    /** Returns the run's directory, and creates it if necessary. */
    public Path directory() throws IOException {
        if (directory == null) {
            directory = RunDirectory.create(out, header.target(), header.bugs(), header.seed());
        }
        return Files.createDirectories(directory);
    }
}
