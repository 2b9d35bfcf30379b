package dev.heddle.runner;

import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.report.json.Json;
import dev.heddle.report.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The format of the files that {@code merge} reads: a JSON object with a {@code version}, and a record as its {@code
 * result}. Paths are relative to the file, so that its folder can be copied to another machine.
 */
public final class ResultFile {
    /** Increase the version whenever a record that is part of a result changes. */
    private static final int VERSION = 1;

    private ResultFile() {}

    /**
     * Returns the content of a result file.
     *
     * @param folder the directory of the file, or null if the result has no paths
     */
    public static String text(Record result, Path folder) {
        return new JsonMapper(folder).write(new Json().put("version", VERSION).put("result", result)) + "\n";
    }

    /**
     * Reads a result.
     *
     * @param command the command that writes such files, for error messages
     * @throws UsageException if the file is unreadable or malformed, or has another version
     */
    public static <T extends Record> T read(Path file, Class<T> type, String command) {
        try {
            Map<String, Object> json = JsonMapper.parse(Files.readString(file));
            if (!(json.get("version") instanceof Integer version)) {
                throw new IllegalArgumentException("missing version");
            } else if (version != VERSION) {
                throw new UsageException(file + " has format version " + version + ", but this Heddle reads version "
                        + VERSION + "; use the same version of Heddle for all parts and for 'merge'");
            }
            return new JsonMapper(file.resolveSibling("")).convert(json.get("result"), type);
        } catch (IOException e) {
            throw new UsageException("cannot read " + file + ": " + FileErrors.words(e), e);
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    file + " is damaged, or was not written by '" + command + "'; run this part again", e);
        }
    }
}
