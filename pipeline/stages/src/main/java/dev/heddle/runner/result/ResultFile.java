package dev.heddle.runner.result;

import dev.heddle.harness.support.file.FileErrors;
import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.report.json.Json;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;

/**
 * The file format of a {@link RunResult}: a JSON object with a version and the {@code result}. Paths are relative to
 * the file, so that its directory can be copied to another machine.
 */
public final class ResultFile {
    /** The format version. Increase it whenever a record that is part of a result changes. */
    private static final int VERSION = 13;
    /** The oldest version whose members and constants today's records can read. */
    private static final int OLDEST_VERSION = 12;
    private static final String VERSION_KEY = "heddleResult";

    private ResultFile() {}

    /** Returns the contents of a file in the given directory. */
    public static String json(RunResult result, Path directory) {
        return new JsonMapper(directory).write(new Json().put(VERSION_KEY, VERSION).put("result", result)) + "\n";
    }

    /** Returns a result as a string with unchanged paths, for another copy of Heddle's classes in the same JVM. */
    public static String encode(RunResult result) {
        return JsonMapper.DEFAULT.write(result);
    }

    /** Returns the result that {@link #encode} has written. */
    public static RunResult decode(String encoded) {
        return JsonMapper.DEFAULT.read(encoded, RunResult.class);
    }

    /** Writes a result into a directory that earlier runs may have used, and returns the file. */
    public static Path write(RunResult result, Path directory) throws IOException {
        Shard shard = result.shard();
        // The result of an earlier run with a different number of shards would count twice.
        OutputFiles.deleteEarlier(directory,
                name -> Shard.isFileName(name) && !name.endsWith("-of-" + shard.of() + ".json"));
        return OutputFiles.write(Files.createDirectories(directory).resolve(shard.fileName()), json(result, directory));
    }

    /**
     * Reads a result. The files that it names are not opened.
     *
     * @throws UsageException if the file is unreadable or malformed, or has an unknown version
     */
    public static RunResult read(Path file) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new UsageException(file + " is not a regular file; remove it, and run this shard again");
        }
        try {
            Map<String, Object> json = JsonMapper.parse(Files.readString(file));
            if (!(json.get(VERSION_KEY) instanceof Integer version)) {
                throw new IllegalArgumentException("missing version");
            } else if (version < OLDEST_VERSION || version > VERSION) {
                throw new UsageException(file + " has format version " + version
                        + ", but this release of Heddle reads versions " + OLDEST_VERSION + " to " + VERSION
                        + "; use the same version of Heddle for all shards and for 'merge'");
            }
            return new JsonMapper(file.resolveSibling("")).convert(json.get("result"), RunResult.class);
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.words(e), e);
        } catch (IllegalArgumentException e) {
            throw new UsageException(file + " is corrupt, or was not written by Heddle; run this shard again", e);
        }
    }
}
