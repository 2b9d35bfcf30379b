package dev.heddle.runner.save;

import dev.heddle.harness.search.Tally;
import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.report.json.Json;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.verdict.TestVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * The result of one shard of a scenario's search or of a module's tests, which {@code merge} reads. Its file is a JSON
 * object with a {@code version} and this {@code result}. Paths are relative to the file, so that its directory can be
 * copied to another machine.
 *
 * @param module a number that all shards of the same module have in common
 * @param search null for existing tests
 */
public record ShardResult(int module, Shard shard, List<TestVerdict> verdicts, Search search) {
    /** The format version. Increase it whenever a record that is part of a result changes. */
    private static final int VERSION = 3;

    /**
     * The data that {@code merge} needs to complete a scenario's search.
     *
     * @param arguments the target and options of {@code fuzz}. They may be untrusted, so validate them first.
     * @param settings the settings that all shards must have in common, by name
     */
    public record Search(List<String> arguments, SortedMap<String, String> settings, Tally tally) {
        public Search {
            Objects.requireNonNull(tally, "tally");
            arguments = List.copyOf(arguments);
        }
    }

    public ShardResult {
        Objects.requireNonNull(shard, "shard");
        verdicts = List.copyOf(verdicts);
    }

    /** Creates a result for existing tests. */
    public ShardResult(int module, Shard shard, List<TestVerdict> verdicts) {
        this(module, shard, verdicts, null);
    }

    /** Returns true if this is the {@linkplain Shard#fileName name} of a result file. */
    public static boolean isName(String name) {
        return name.matches("result-[0-9]+-of-[0-9]+\\.json");
    }

    /** Returns the file content, with paths relative to the given directory. */
    public String json(Path directory) {
        return new JsonMapper(directory).write(new Json().put("heddleResult", VERSION).put("result", this)) + "\n";
    }

    /** Writes the file into a directory that earlier runs may have used, and returns it. */
    public Path write(Path directory) throws IOException {
        // The result of an earlier run with a different number of shards would count twice.
        OutputFiles.deleteEarlier(directory, name -> isName(name) && !name.endsWith("-of-" + shard.of() + ".json"));
        return OutputFiles.write(Files.createDirectories(directory).resolve(shard.fileName()), json(directory));
    }

    /** @throws UsageException if the file is unreadable or malformed, or has a different version */
    public static ShardResult read(Path file) {
        try {
            Map<String, Object> json = JsonMapper.parse(Files.readString(file));
            if (!(json.get("heddleResult") instanceof Integer version)) {
                throw new IllegalArgumentException("missing version");
            } else if (version != VERSION) {
                throw new UsageException(file + " has format version " + version
                        + ", but this release of Heddle requires version " + VERSION
                        + "; use the same version of Heddle for all shards and for 'merge'");
            }
            return new JsonMapper(file.resolveSibling("")).convert(json.get("result"), ShardResult.class);
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.words(e), e);
        } catch (IllegalArgumentException e) {
            throw damaged(file, e);
        }
    }

    /** Returns the error for a corrupt file. The cause may be null. */
    public static UsageException damaged(Path file, Throwable cause) {
        return new UsageException(file + " is corrupt, or was not written by Heddle; run this shard again", cause);
    }
}
