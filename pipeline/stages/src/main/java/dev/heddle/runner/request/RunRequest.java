package dev.heddle.runner.request;

import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.settings.SettingValues;
import java.nio.file.Path;
import java.util.List;

/**
 * A description of a run. It is plain data, so that a build tool can send it to another JVM. It names code to run, so
 * it comes only from the user's command or build, and never from a result.
 *
 * @param classPath the jars and directories of the code under test; empty for a bundled target
 * @param settings the user's settings, with the defaults of the way in
 * @param out the directory for the run's files
 */
public record RunRequest(RunTask task, List<Path> classPath, SettingValues settings, Path out) {
    public RunRequest {
        classPath = List.copyOf(classPath);
    }

    /** Returns this request as JSON. Relative paths stay relative to the working directory of the run. */
    public String json() {
        return JsonMapper.DEFAULT.write(this);
    }

    /** Parses the output of {@link #json}. */
    public static RunRequest parse(String json) {
        return JsonMapper.DEFAULT.convert(JsonMapper.parse(json), RunRequest.class);
    }
}
