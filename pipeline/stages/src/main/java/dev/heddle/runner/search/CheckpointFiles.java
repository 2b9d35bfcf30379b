package dev.heddle.runner.search;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.search.BatchFailure;
import dev.heddle.harness.search.BatchId;
import dev.heddle.harness.search.Checkpoint;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.minimize.Minimization;
import dev.heddle.runner.result.LastGrowth;
import dev.heddle.runner.result.MinimizerSummary;
import dev.heddle.runner.result.SearchPlan;
import dev.heddle.runner.stored.StoredFormat;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The files from which a search is resumed, in the subdirectory {@code checkpoint} of its run.
 *
 * <p>Each failure has a file of its own, which is written once. The index names those files, and is replaced last and
 * atomically, so a process that is killed at any moment leaves a consistent checkpoint. A failure that has been
 * minimized has a second file. A lock keeps a second process from continuing the same search.
 */
public final class CheckpointFiles implements AutoCloseable {
    private static final String DIRECTORY = "checkpoint";
    private static final String INDEX = "search.json";
    private static final String CODE = "code.json";
    private static final String FAILURE_PREFIX = "failure-";
    private static final String MINIMIZED_PREFIX = "minimized-";
    private static final Pattern FAILURE_NAME = Pattern.compile(FAILURE_PREFIX + "[0-9a-f-]+\\.json");

    private final Path directory;
    private final SearchPlan settings;
    private final FileChannel lock;
    private final Map<String, Minimization.Finished> minimized = new HashMap<>();
    private List<String> failureFiles = List.of();

    /**
     * The progress of a search.
     *
     * @param shared the {@linkplain Distribution#sharedState state that it shares} with other processes
     */
    record Progress(Checkpoint checkpoint, String shared, LastGrowth growth) {}

    /**
     * The state of a search at its last checkpoint.
     *
     * @param code the names of the code that the search has reached
     * @param isUpgraded true if another release of Heddle has written the checkpoint
     */
    record Contents(Progress progress, List<BatchFailure> failures, Set<String> code, boolean isUpgraded) {}

    private record Index(SearchPlan settings, Progress progress, List<String> failureFiles) {
        Index {
            if (!failureFiles.stream().allMatch(FAILURE_NAME.asMatchPredicate())) {
                throw new IllegalArgumentException("invalid name of a failure's file");
            }
        }
    }

    private record StoredMinimization(String shortest, MinimizerSummary.Effort effort) {}

    private record Code(Set<String> reached) {}

    private record StoredFailure(BatchId batch, long execution, Outcome.Violated outcome, String schedule,
            String signature, long cost, String trial, FailingExecution.Standing standing) {

        static StoredFailure of(BatchFailure found) {
            FailingExecution failing = found.failing();
            return new StoredFailure(found.batch(), failing.execution(), (Outcome.Violated) failing.outcome(),
                    ScheduleFormat.write(failing.schedule()), failing.signature(), failing.cost(), failing.trial(),
                    failing.standing());
        }

        BatchFailure restored(Path file) {
            return new BatchFailure(batch,
                    new FailingExecution(execution, outcome, parse(schedule, file), signature, cost, trial, standing));
        }
    }

    /**
     * Opens the checkpoint of a run's directory, and locks it.
     *
     * @param settings the settings that must not change between the processes of the search
     * @throws UsageException if another process holds the lock
     */
    CheckpointFiles(Path run, SearchPlan settings) throws IOException {
        directory = Files.createDirectories(run.resolve(DIRECTORY));
        this.settings = settings;
        lock = FileChannel.open(directory.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!tryLock()) {
            lock.close();
            throw new UsageException("the search in " + run + " is still running; stop it, or use another directory");
        }
    }

    private boolean tryLock() throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException inThisJvm) {
            return false;
        }
    }

    /**
     * Returns the seed of the search in a run's directory, or empty if it has no checkpoint.
     *
     * @throws UsageException if the checkpoint cannot be read
     */
    public static Optional<Long> seedIn(Path run) {
        try {
            return settingsIn(run).map(saved -> Long.valueOf(saved.values().getOrDefault(SearchPlan.SEED, "")));
        } catch (NumberFormatException e) {
            throw corrupt(run, new IllegalArgumentException("missing or invalid seed", e));
        }
    }

    static Optional<SearchPlan> settingsIn(Path run) {
        Path file = run.resolve(DIRECTORY).resolve(INDEX);
        return Files.exists(file) ? Optional.of(read(file, Index.class).settings) : Optional.empty();
    }

    /** Returns the error for a run's checkpoint, if a part of its index turns out to be damaged. */
    static UsageException corrupt(Path run, IllegalArgumentException cause) {
        return StoredFormat.CHECKPOINT.corrupt(run.resolve(DIRECTORY).resolve(INDEX), cause);
    }

    /**
     * Reads the last checkpoint, if there is one.
     *
     * @throws UsageException if it cannot be read, or belongs to a search with other settings
     */
    Optional<Contents> read() {
        if (!Files.exists(directory.resolve(INDEX))) {
            return Optional.empty();
        }
        Index index = read(directory.resolve(INDEX), Index.class);
        settings.requireResumable(index.settings, directory.resolveSibling(""));
        List<BatchFailure> failures = new ArrayList<>();
        for (String name : index.failureFiles) {
            Path file = directory.resolve(name);
            failures.add(read(file, StoredFailure.class).restored(file));
        }
        failures.forEach(found -> readMinimized(minimizedName(found.failing())));
        failureFiles = index.failureFiles;
        Set<String> code = read(directory.resolve(CODE), Code.class).reached;
        boolean isUpgraded = !settings.hasSameHeddle(index.settings);
        List<BatchFailure> kept = isUpgraded ? BatchFailure.inherited(failures) : failures;
        return Optional.of(new Contents(index.progress, kept, code, isUpgraded));
    }

    private void readMinimized(String name) {
        Path file = directory.resolve(name);
        if (!Files.exists(file)) {
            return;
        }
        try {
            StoredMinimization stored = read(file, StoredMinimization.class);
            minimized.put(name, new Minimization.Finished(parse(stored.shortest, file), stored.effort));
        } catch (UsageException damaged) {
            // The file only saves time: the failure is minimized again.
        }
    }

    /** Saves the code that the search has reached. Call this before the first {@link #write}, and if it has grown. */
    void writeCode(Set<String> reached) throws IOException {
        write(CODE, new Code(reached));
    }

    /** Replaces the checkpoint. Only violations are saved; a resumed search repeats the batch of any other failure. */
    void write(Progress progress, List<BatchFailure> failures) throws IOException {
        List<String> names = new ArrayList<>();
        for (BatchFailure found : failures) {
            if (found.failing().outcome() instanceof Outcome.Violated) {
                names.add(writeIfNew(found));
            }
        }
        write(INDEX, new Index(settings, progress, names));
        failureFiles = names;
        OutputFiles.deleteEarlier(directory, name -> name.startsWith(FAILURE_PREFIX) && !names.contains(name));
        List<String> kept = failures.stream().map(found -> minimizedName(found.failing())).toList();
        OutputFiles.deleteEarlier(directory, name -> name.startsWith(MINIMIZED_PREFIX) && !kept.contains(name));
    }

    private String writeIfNew(BatchFailure found) throws IOException {
        String name = fileName(FAILURE_PREFIX, found.batch() + " " + found.failing().kind());
        if (!failureFiles.contains(name)) {
            write(name, StoredFailure.of(found));
        }
        return name;
    }

    /** Returns the finished minimization of a failure, if one was read or written. */
    Optional<Minimization.Finished> minimized(FailingExecution failing) {
        return Optional.ofNullable(minimized.get(minimizedName(failing)));
    }

    void writeMinimized(FailingExecution failing, Minimization.Finished finished) throws IOException {
        String name = minimizedName(failing);
        if (!minimized.containsKey(name)) {
            // A damaged file may have lost the signature that allows replacing it.
            Files.deleteIfExists(directory.resolve(name));
        }
        write(name, new StoredMinimization(ScheduleFormat.write(finished.shortest()), finished.effort()));
        minimized.put(name, finished);
    }

    /** The name does not depend on the failure's batch or on the text of its schedule, which an upgrade may change. */
    private static String minimizedName(FailingExecution failing) {
        return fileName(MINIMIZED_PREFIX, failing.execution() + " " + failing.kind());
    }

    private static String fileName(String prefix, String identity) {
        return prefix + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)) + ".json";
    }

    private void write(String name, Record content) throws IOException {
        OutputFiles.requireReplaceable(directory.resolve(name));
        WholeFile.writeDurably(directory.resolve(name), StoredFormat.CHECKPOINT.write(content, directory));
    }

    private static <T extends Record> T read(Path file, Class<T> type) {
        return StoredFormat.CHECKPOINT.read(file, type);
    }

    private static Schedule parse(String schedule, Path file) {
        try {
            return ScheduleFormat.parse(schedule, "its schedule", Faults.VOCABULARY);
        } catch (ScheduleException e) {
            throw StoredFormat.CHECKPOINT.corrupt(file, e);
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
