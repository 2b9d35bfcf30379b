package dev.heddle.cli;

import dev.heddle.cli.report.JsonParts;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.schedule.RegressionTest;
import dev.heddle.runner.schedule.ScheduleFile;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options that turn a schedule into a JUnit test. */
final class JUnitExport {
    @Option(
            names = "--junit",
            description = "Copy the schedule into the corpus and write a JUnit 5 test that replays it.")
    private boolean chosen;

    @Option(
            names = "--corpus",
            paramLabel = "DIR",
            description = "With --junit: the corpus folder (default: src/test/heddle).")
    private String corpus = "src/test/heddle";

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "With --junit: write the test into this source folder (default: print it).")
    private String out;

    /** Returns the source folder, or null if it was not given. */
    String folder() {
        return out;
    }

    boolean chosen() {
        return chosen;
    }

    void export(String file, Output output) {
        RegressionTest test = new RegressionTest(ScheduleFile.read(file), Path.of(corpus));
        Path kept = test.keep();
        Path written = out == null ? null : test.write(Path.of(out));
        output.line("kept as " + kept);
        if (written != null) {
            output.line("replayed by " + written);
        } else {
            test.source().lines().forEach(output::line);
        }
        output.result(JsonParts.result("exported", ExitCode.OK, null)
                .put("schedule", kept)
                .put("test", written)
                .put("source", test.source()));
    }
}
