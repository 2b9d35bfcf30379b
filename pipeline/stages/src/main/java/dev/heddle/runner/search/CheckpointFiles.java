package dev.heddle.runner.search;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.search.BatchFailure;
import dev.heddle.harness.search.BatchId;
import dev.heddle.harness.search.Checkpoint;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.support.file.WholeFile;
import dev.heddle.report.json.Json;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.result.LastGrowth;
import dev.heddle.runner.result.SearchPlan;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The files from which a search is resumed, in the subdirectory {@code checkpoint} of its run.
 *
 * <p>Each failure has a file of its own, which is written once. The index names those files, and is replaced last and
 * atomically, so a process that is killed at any moment leaves a consistent checkpoint. A lock keeps a second process
 * from continuing the same search.
 */
public final class CheckpointFiles implements AutoCloseable {
    private static final String DIRECTORY = "checkpoint";
    private static final String INDEX = "search.json";
    private static final String CODE = "code.json";
    private static final String FAILURE_PREFIX = "failure-";

    /** The format version. Increase it whenever a record that is part of a checkpoint changes. */
    private static final int VERSION = 2;
    private static final String VERSION_KEY = "heddleCheckpoint";
    private static final String CONTENT_KEY = "content";

    private final Path directory;
    private final SearchPlan settings;
    private final FileChannel lock;
    private List<String> failureFiles = List.of();

    /**
     * The progress of a search.
     *
     * @param shared the {@linkplain Distribution#sharedState state that it shares} with other processes
     */
    record Progress(Checkpoint checkpoint, String shared, LastGrowth growth) {}

    /** @param code the names of the code that the search has reached */
    record Contents(Progress progress, List<BatchFailure> failures, Set<String> code) {}

    private record Index(SearchPlan settings, Progress progress, List<String> failureFiles) {}

    private record Code(Set<String> reached) {}

    private record StoredFailure(BatchId batch, Outcome.Violated outcome, String schedule, String signature, long cost,
            String trial, FailingExecution.Standing standing) {

        static StoredFailure of(BatchFailure found) {
            FailingExecution failing = found.failing();
            return new StoredFailure(found.batch(), (Outcome.Violated) failing.outcome(),
                    ScheduleFormat.write(failing.schedule()), failing.signature(), failing.cost(), failing.trial(),
                    failing.standing());
        }

        BatchFailure restored(String file) throws ScheduleException {
            return new BatchFailure(batch, new FailingExecution(batch.number(), outcome,
                    ScheduleFormat.parse(schedule, file, Faults.VOCABULARY), signature, cost, trial, standing));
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
     * Returns the settings of the search in a run's directory, or empty if it has no checkpoint.
     *
     * @throws UsageException if the checkpoint cannot be read
     */
    public static Optional<SearchPlan> settingsIn(Path run) {
        Path file = run.resolve(DIRECTORY).resolve(INDEX);
        return Files.exists(file) ? Optional.of(read(file, Index.class).settings) : Optional.empty();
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
            try {
                failures.add(read(file, StoredFailure.class).restored(file.toString()));
            } catch (ScheduleException e) {
                throw corrupt(file, e);
            }
        }
        failureFiles = index.failureFiles;
        return Optional.of(new Contents(index.progress, failures, read(directory.resolve(CODE), Code.class).reached));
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
    }

    private String writeIfNew(BatchFailure found) throws IOException {
        String identity = found.batch() + " " + found.failing().kind();
        String name = FAILURE_PREFIX + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)) + ".json";
        if (!failureFiles.contains(name)) {
            write(name, StoredFailure.of(found));
        }
        return name;
    }

    private void write(String name, Record content) throws IOException {
        Json json = new Json().put(VERSION_KEY, VERSION).put(CONTENT_KEY, content);
        OutputFiles.requireReplaceable(directory.resolve(name));
        WholeFile.writeDurably(directory.resolve(name), JsonMapper.DEFAULT.write(json) + "\n");
    }

    private static <T extends Record> T read(Path file, Class<T> type) {
        try {
            Map<String, Object> json = JsonMapper.parse(Files.readString(file));
            if (!(json.get(VERSION_KEY) instanceof Integer version && version <= VERSION)) {
                throw new UsageException(file + " was written by a later release of Heddle; resume the search with"
                        + " that release, or start a new one in another directory");
            }
            return JsonMapper.DEFAULT.convert(json.get(CONTENT_KEY), type);
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.words(e), e);
        } catch (IllegalArgumentException e) {
            throw corrupt(file, e);
        }
    }

    private static UsageException corrupt(Path file, Exception cause) {
        return new UsageException(file + " is corrupt; start a new search in another directory", cause);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
