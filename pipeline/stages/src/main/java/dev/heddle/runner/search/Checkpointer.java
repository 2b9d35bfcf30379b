package dev.heddle.runner.search;

import dev.heddle.harness.search.BatchFailure;
import dev.heddle.harness.search.Checkpoint;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.Search;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.minimize.Minimization;
import dev.heddle.runner.result.LastGrowth;
import dev.heddle.runner.result.SearchPlan;
import dev.heddle.runner.save.RunFiles;
import dev.heddle.runner.save.RunSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides when a search writes a checkpoint. A search goes on if that fails. */
public final class Checkpointer implements AutoCloseable {
    /** The time after which a search is worth resuming, even if the user has not asked for that. */
    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** The most work that a killed search has to repeat, apart from its running batches. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** The files that are numbered by failure. A resumed search may give those numbers to other failures. */
    private static final Pattern NUMBERED = Pattern.compile("(found|minimized|report|warning)(-\\d+)?\\.[a-z]+");
    /** The subdirectory to which a resumed search moves those files. */
    private static final String EARLIER = "earlier";

    private final Mode mode;
    private final RunFiles run;
    private final Supplier<SearchPlan> settings;
    private final Consumer<String> notes;
    private @Nullable CheckpointFiles files;
    private Optional<CheckpointFiles.Contents> resumed = Optional.empty();
    private long savedNanos;
    private List<BatchFailure> savedFailures = List.of();
    private Optional<LastGrowth> savedGrowth = Optional.empty();
    private boolean isFailing;

    /** The use of checkpoints. */
    public enum Mode {
        /** The search cannot be resumed, because its directory is reused. */
        OFF,
        /** The search writes checkpoints once it has run for a while. */
        IF_LONG,
        /** The search goes on from its directory's checkpoint, if there is one, and writes them from the start. */
        RESUME
    }

    /** @param settings returns the settings that must not change between the processes of the search */
    public Checkpointer(Mode mode, RunFiles run, Supplier<SearchPlan> settings, Consumer<String> notes) {
        this.mode = mode;
        this.run = run;
        this.settings = settings;
        this.notes = notes;
    }

    /**
     * Locks and reads the directory of a search that is resumed, and puts its earlier results aside. Call this before
     * any other file is written.
     *
     * @throws UsageException if the directory cannot be resumed
     */
    public void prepare() {
        if (mode != Mode.RESUME) {
            return;
        }
        try {
            resumed = open().read();
            if (resumed.isEmpty() && Files.exists(run.directory().resolve("found.schedule"))) {
                throw new UsageException("cannot resume the search in " + run.directory() + ": it was too short to"
                        + " write a checkpoint; start a new search in another directory");
            }
            if (resumed.isPresent() && resumed.get().isUpgraded()) {
                adoptMinimizations(resumed.get().failures());
            }
            putResultsAside(run.directory());
        } catch (IOException e) {
            throw new UsageException("cannot resume the search: " + FileErrors.words(e), e);
        }
    }

    private void adoptMinimizations(List<BatchFailure> failures) throws IOException {
        for (EarlierMinimizations.Pair pair : EarlierMinimizations.in(run.directory())) {
            for (BatchFailure found : failures) {
                FailingExecution failing = found.failing();
                if (pair.found().equals(failing.schedule()) && minimized(failing).isEmpty()) {
                    open().writeMinimized(failing, pair.finished());
                }
            }
        }
    }

    /** Returns true if an earlier release of Heddle has found a failure. */
    public boolean isInherited(FailingExecution failing) {
        return resumed.stream().flatMap(contents -> contents.failures().stream())
                .anyMatch(found -> found.isInherited() && found.failing().equals(failing));
    }

    /** Returns the minimization of a failure, if an earlier process of the search has finished it. */
    public Optional<Minimization.Finished> minimized(FailingExecution failing) {
        return files == null ? Optional.empty() : files.minimized(failing);
    }

    /** Adds a finished minimization to the checkpoint, if there is one. */
    public void saveMinimized(FailingExecution failing, Minimization.Finished finished) {
        try {
            if (files != null) {
                files.writeMinimized(failing, finished);
            }
        } catch (IOException e) {
            notes.accept("cannot add a minimized schedule to the checkpoint: " + FileErrors.words(e));
        }
    }

    private static void putResultsAside(Path directory) throws IOException {
        OutputFiles.deleteEarlier(directory, RunSummary.JSON::equals);
        List<Path> numbered;
        try (Stream<Path> all = Files.list(directory)) {
            numbered = all.filter(file -> NUMBERED.matcher(file.getFileName().toString()).matches()).toList();
        }
        for (Path file : numbered) {
            Path aside = directory.resolve(EARLIER).resolve(file.getFileName());
            if (OutputFiles.isOwn(file)) {
                Files.createDirectories(directory.resolve(EARLIER));
                OutputFiles.requireReplaceable(aside);
                Files.move(file, aside, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /** Returns the checkpoint from which the search goes on, or empty if it begins. */
    Optional<CheckpointFiles.Contents> resumed() {
        return resumed;
    }

    /** Writes a checkpoint if the last one is old, or lacks a failure. */
    void saveIfDue(Search search, Distribution distribution, CodeGrowth growth) {
        long nanos = search.tally().nanos();
        if (files == null && nanos < FIRST_NANOS) {
            return;
        }
        boolean isOld = savedGrowth.isEmpty() || nanos - savedNanos >= INTERVAL_NANOS;
        if (isOld || !search.batchFailures().equals(savedFailures)) {
            save(search, distribution, growth);
        }
    }

    /** Writes the last checkpoint of this process, unless the search was short and has run to its end. */
    void saveLast(Search search, Distribution distribution, CodeGrowth growth, boolean wasInterrupted) {
        if (files != null || wasInterrupted) {
            save(search, distribution, growth);
        }
    }

    private void save(Search search, Distribution distribution, CodeGrowth growth) {
        if (mode == Mode.OFF) {
            return;
        }
        // The failures are read last, so that they include those of all finished executions.
        Checkpoint checkpoint = search.checkpoint();
        String shared = distribution.sharedState();
        savedFailures = search.batchFailures();
        savedNanos = checkpoint.tally().nanos();
        boolean hasGrown = isFailing || !savedGrowth.equals(Optional.of(growth.last()));
        savedGrowth = Optional.of(growth.last());
        try {
            if (hasGrown) {
                open().writeCode(growth.reached());
            }
            open().write(new CheckpointFiles.Progress(checkpoint, shared, growth.last()), savedFailures);
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                notes.accept("cannot write a checkpoint, but the search goes on: " + FileErrors.words(e));
            }
            isFailing = true;
        }
    }

    /** Returns the directory from which the search can be resumed, if it has a checkpoint. */
    Optional<Path> directory() {
        return files == null || isFailing ? Optional.empty() : run.existingDirectory();
    }

    private CheckpointFiles open() throws IOException {
        if (files == null) {
            files = new CheckpointFiles(run.directory(), settings.get());
        }
        return Objects.requireNonNull(files);
    }

    /** Lets another process resume the search. */
    @Override
    public void close() {
        try {
            if (files != null) {
                files.close();
            }
        } catch (IOException e) {
            notes.accept("cannot unlock the checkpoint: " + FileErrors.words(e));
        }
    }
}
