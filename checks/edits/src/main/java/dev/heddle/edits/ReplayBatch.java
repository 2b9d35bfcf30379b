package dev.heddle.edits;

import com.fasterxml.jackson.jr.ob.JSON;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs of {@code heddle replay --as-test} in a directory, which also receives their output. */
record ReplayBatch(Path jar, List<Path> classPath, Path directory) {
    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final int TIMEOUT_MINUTES = 20;
    /** The exit codes of the outcomes. A schedule with any other outcome is replayed alone to get its code. */
    private static final Map<String, Integer> EXIT_CODES =
            Map.of("passed", 0, "invalid", 2, "violated", 10, "diverged", 11, "unsupported", 13, "inconclusive", 14);

    /** Returns the exit code of each schedule, by its file name. */
    Map<String, Integer> exitCodes(List<String> schedules) throws IOException, InterruptedException {
        Map<String, Integer> codes = new HashMap<>();
        replay("all", schedules);
        String json = Files.readString(directory.resolve("all.json"));
        if (!json.isBlank() && JSON.std.mapFrom(json).get("regressions") instanceof List<?> results) {
            for (Object result : results) {
                Map<?, ?> fields = (Map<?, ?>) result;
                String name = Path.of((String) fields.get("schedule")).getFileName().toString();
                codes.put(name, EXIT_CODES.get((String) fields.get("outcome")));
            }
        }
        for (String schedule : schedules) {
            if (codes.get(schedule) == null) {
                codes.put(schedule, replay(schedule, List.of(schedule)));
            }
        }
        return codes;
    }

    private int replay(String name, List<String> schedules) throws IOException, InterruptedException {
        run(List.of(JAVA, "-cp", jar.toString(), "dev.heddle.runner.process.JvmFlags", "replay"), "flags", "flags.txt");
        List<String> command = new ArrayList<>(List.of(JAVA, "@flags.txt", "-jar", jar.toString()));
        String entries = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        // For those who want to repeat a replay by hand.
        Files.writeString(directory.resolve("classpath.txt"), entries);
        command.addAll(List.of("replay", "--as-test", "--json", "--classpath", entries));
        command.addAll(schedules);
        return run(command, name, name + ".json");
    }

    private int run(List<String> command, String name, String output) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).directory(directory.toFile())
                .redirectOutput(directory.resolve(output).toFile())
                .redirectError(directory.resolve(name + ".log").toFile()).start();
        try {
            if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                throw new IOException("a replay has not ended after " + TIMEOUT_MINUTES + " minutes; see "
                        + directory.resolve(name + ".log"));
            }
            return process.exitValue();
        } finally {
            process.destroy();
        }
    }
}
