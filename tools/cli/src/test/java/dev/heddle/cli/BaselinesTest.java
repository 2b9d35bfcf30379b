package dev.heddle.cli;

import static dev.heddle.cli.CliRun.distribution;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.explanationfiles.ExplanationFile;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.schedule.ScheduleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shortest schedules known, one for each seeded bug of the akka-raft study, and one more for raft-62. */
class BaselinesTest {
    private static final Path DIRECTORY = Path.of("..", "..", "raft-target", "baselines");

    /** The lengths come from the study's best handwritten schedules, or from ours for raft-62, which has none. */
    @ParameterizedTest
    @CsvSource({
        "raft-45, raft-45, 22, 8", "raft-46, raft-46, 23, 6", "raft-56, raft-56, 21, 8", "raft-58a, raft-58a, 51, 11",
        "raft-58b, raft-58b, 28, 8", "raft-42, raft-42, 39, 16", "raft-66, raft-66, 29, 10", "raft-62, raft-62, 10, 4",
        "raft-62-leader-completeness, raft-62, 13, 5"
    })
    @Tag("slow")
    void eachScheduleFailsOnlyWithItsBug(String name, String bug, int deliveries, int externals) {
        String file = DIRECTORY.resolve(name + ".schedule").toString();
        Schedule schedule = ScheduleFile.read(file).schedule();
        assertEquals(List.of(bug), schedule.header().bugs());
        assertTrue(schedule.deliveries() <= deliveries, schedule.deliveries() + " deliveries");
        assertTrue(schedule.externals() <= externals, schedule.externals() + " externals");

        CliRun strict = distribution("replay", file, "--json");
        assertEquals(ExitCode.VIOLATION, strict.exit(), strict.toString());
        ExplanationFile.check(Path.of(file), strict.explanation());
        CliRun right = distribution("replay", file, "--lenient", "--bug", "none");
        assertEquals(ExitCode.NOT_REPRODUCED, right.exit(), right.toString());
    }

    @Test
    @Tag("long")
    void searchThatCannotTriggerABugNamesTheRequiredSettings(@TempDir Path out) {
        CliRun run = distribution(
                "fuzz", "raft", "--bug", "raft-66", "--executions", "40", "--seed", "1", "--out", out.toString());
        assertEquals(ExitCode.OK, run.exit(), run.toString());
        assertTrue(run.err().contains("the bug raft-66 needs --network udp"), run.toString());
    }

    @Test
    void directoryHasTheExpectedNumberOfSchedules() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            assertEquals(9, files.filter(f -> f.toString().endsWith(".schedule")).count());
        }
    }
}
