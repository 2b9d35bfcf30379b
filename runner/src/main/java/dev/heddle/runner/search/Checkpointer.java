package dev.heddle.runner.search;

import dev.heddle.harness.search.BatchFailure;
import dev.heddle.harness.search.Checkpoint;
import dev.heddle.harness.search.Search;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.result.LastGrowth;
import dev.heddle.runner.result.SearchPlan;
import dev.heddle.runner.save.RunFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides when a search writes a checkpoint. A search goes on if that fails. */
public final class Checkpointer implements AutoCloseable {
    /** The time after which a search is worth resuming, even if the user has not asked for that. */
    private static final long FIRST_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** The most work that a killed search has to repeat, apart from its running batches. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Mode mode;
    private final RunFiles run;
    private final Supplier<SearchPlan> settings;
    private final Consumer<String> notes;
    private @Nullable CheckpointFiles files;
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
     * Returns the checkpoint from which the search goes on, or empty if it begins.
     *
     * @throws UsageException if the directory cannot be resumed
     */
    Optional<CheckpointFiles.Contents> resume() {
        if (mode != Mode.RESUME) {
            return Optional.empty();
        }
        try {
            return open().read();
        } catch (IOException e) {
            throw new UsageException("cannot resume the search: " + FileErrors.words(e), e);
        }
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
