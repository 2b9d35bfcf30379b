package dev.heddle.runner.save;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.FailingExecution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a running search reflect its current finds. */
class CounterexampleFilesTest {
    private static final Header HEADER = Header.of("toy", 4, 7);

    @TempDir
    private Path out;

    private static FailingExecution find(String invariant, long execution) {
        return new FailingExecution(execution, new Outcome.Violated(Violation.of(invariant, List.of(), "")),
                new Schedule(HEADER, List.of()));
    }

    private String content(String name) throws IOException {
        return Files.readString(out.resolve("toy-none-7").resolve(name));
    }

    @Test
    void lowerNumberedFindReplacesAHigherOne() throws IOException {
        CounterexampleFiles finds =
                new CounterexampleFiles(RunFiles.below(out.toString(), HEADER, note -> {}), "found");
        FailingExecution late = find("sane", 9);
        FailingExecution early = find("fair", 3);
        finds.save(List.of(late));
        assertTrue(content("found.schedule").contains("# execution 9\n"));
        finds.save(List.of(early, late));
        assertTrue(content("found.schedule").contains("# execution 3\n"));
        assertTrue(content("found-2.schedule").contains("# execution 9\n"));
        Files.writeString(out.resolve("toy-none-7/found.schedule"), "as it is");
        assertEquals(1, finds.save(List.of(early)).size());
        assertEquals("as it is", content("found.schedule"));
        try (Stream<Path> files = Files.list(out.resolve("toy-none-7"))) {
            assertEquals(1, files.count());
        }
    }
}
