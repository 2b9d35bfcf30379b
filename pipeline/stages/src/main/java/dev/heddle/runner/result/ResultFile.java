package dev.heddle.runner.result;

import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.Shard;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.stored.StoredFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * The file format of a {@link RunResult}: a JSON object with a version and the {@code result}. Paths are relative to
 * the file, so that its directory can be copied to another machine.
 */
public final class ResultFile {
    private ResultFile() {}

    /** Returns the contents of a file in the given directory. */
    public static String json(RunResult result, Path directory) {
        return StoredFormat.RESULT.write(result, directory);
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
     * Reads a result of this release or an earlier one. The files that it names are not opened.
     *
     * @throws UsageException if the file is unreadable or malformed, or has an unknown version
     */
    public static RunResult read(Path file) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new UsageException(file + " is not a regular file; remove it, and run this shard again");
        }
        return StoredFormat.RESULT.read(file, RunResult.class);
    }
}
