package dev.heddle.runner.stored;

import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.InputText;
import dev.heddle.report.json.Json;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A format of JSON files that hold a version and a record. Its version follows from its migrations, so add a migration
 * whenever a record that is part of a released format changes.
 */
public final class StoredFormat {
    public static final StoredFormat RESULT =
            new StoredFormat(new Names("heddleResult", "result", "run this shard again"), 7, ResultMigrations.ALL);
    public static final StoredFormat CHECKPOINT = new StoredFormat(
            new Names("heddleCheckpoint", "content", "start a new search in another directory"), 1,
            CheckpointMigrations.ALL);

    private static final int MAX_MEBIBYTES = 256;
    /** The record components that may be null. Any other null is damage. */
    private static final Set<String> NULLABLE = Set.of("TestVerdict.files", "Warning.files", "Executions.firstFailed",
            "Saved.schedule", "Saved.page", "Saved.replay", "Frame.file", "Divergence.blockedReason");

    private final Names names;
    private final int oldestVersion;
    private final List<Consumer<ParsedObject>> migrations;

    /** @param remedy the advice for a file that is damaged */
    private record Names(String version, String content, String remedy) {}

    /** @param migrations the steps from each version to the next, beginning with the oldest */
    private StoredFormat(Names names, int oldestVersion, List<Consumer<ParsedObject>> migrations) {
        this.names = names;
        this.oldestVersion = oldestVersion;
        this.migrations = migrations;
    }

    /** Returns the version that is written. */
    public int version() {
        return oldestVersion + migrations.size();
    }

    /** Returns the text of a file in the given directory, to which its paths are relative. */
    public String write(Record content, Path directory) {
        Json json = new Json().put(names.version, version()).put(names.content, content);
        return new JsonMapper(directory).write(json) + "\n";
    }

    /**
     * Reads a file of any version.
     *
     * @throws UsageException if the file is unreadable or damaged, or has an unknown version
     */
    public <T extends Record> T read(Path file, Class<T> type) {
        try {
            Map<String, Object> json = JsonMapper.parse(InputText.read(file, MAX_MEBIBYTES));
            int version = new ParsedObject(json).get(names.version, Integer.class);
            requireKnown(version, file);
            ParsedObject content = new ParsedObject(json).object(names.content);
            migrations.subList(version - oldestVersion, migrations.size()).forEach(step -> step.accept(content));
            return new JsonMapper(file.resolveSibling(""), NULLABLE::contains).convert(content.members(), type);
        } catch (IOException e) {
            throw new UsageException(FileErrors.reading(file, e), e);
        } catch (IllegalArgumentException e) {
            throw corrupt(file, e);
        }
    }

    private void requireKnown(int version, Path file) {
        if (version < oldestVersion || version > version()) {
            throw new UsageException(file + " has format version " + version + ", but this release of Heddle reads"
                    + " versions " + oldestVersion + " to " + version() + "; use the release that wrote it, or "
                    + names.remedy);
        }
    }

    /** Returns the error for a file with damaged content. */
    public UsageException corrupt(Path file, Exception cause) {
        return new UsageException(
                file + " is corrupt, or was not written by Heddle (" + cause.getMessage() + "); " + names.remedy,
                cause);
    }
}
