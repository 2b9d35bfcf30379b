package dev.heddle.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleCasesTest {
    private static final Path PROJECT = Path.of("project").toAbsolutePath();
    private static final Path REGRESSIONS = PROJECT.resolve("src/test/heddle");

    private static Path directory(String... schedules) {
        return ScheduleCases.directoryOfAll(REGRESSIONS, Stream.of(schedules).map(PROJECT::resolve).toList());
    }

    @Test
    void corpusScheduleIsNamedByItsRelativePath() {
        assertEquals(REGRESSIONS, directory("src/test/heddle/x/a.schedule"));
        assertEquals(REGRESSIONS, directory("src/test/heddle/x/a.schedule", "src/test/heddle/x/../y/a.schedule"));
    }

    @Test
    void otherSchedulesAreNamedRelativeToTheirCommonDirectory() {
        assertEquals(PROJECT.resolve("runs/z"), directory("runs/z/a.schedule"));
        assertEquals(PROJECT.resolve("runs"), directory("runs/z/a.schedule", "runs/y/../x/a.schedule"));
        assertEquals(PROJECT, directory("runs/z/a.schedule", "src/test/heddle/a.schedule"));
        assertEquals(PROJECT.getParent(), directory("runs/z/a.schedule", "../runs/z/a.schedule"));
        assertEquals(PROJECT.getRoot(), ScheduleCases.directoryOfAll(REGRESSIONS,
                List.of(PROJECT.resolve("a.schedule"), PROJECT.getRoot().resolve("no such directory/a.schedule"))));
    }
}
