package dev.heddle.runner.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.run.trace.StepRecord;
import dev.heddle.harness.run.trace.StepRecord.Output;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecondHashesTest {
    private static final Schedule SCHEDULE = new Schedule(Header.of("toy", 1, 1), List.of());

    @TempDir
    private Path directory;

    /** Returns an execution with a step in each of these seconds. */
    static ExecutionRecord steps(long... seconds) {
        Output nothing = new Output(List.of(), List.of(), List.of(), null, false);
        return new ExecutionRecord(List.of("n1"), LongStream.of(seconds)
                .mapToObj(s -> new StepRecord(new Crash("n1"), s * 1_000_000_000, true, null, nothing, List.of()))
                .toList(), List.of());
    }

    private String difference(Schedule replayed, ExecutionRecord now) throws IOException {
        Path file = directory.resolve("found.schedule");
        Files.writeString(SecondHashes.beside(file), SecondHashes.of(SCHEDULE, steps(1, 5)));
        return SecondHashes.difference(file, replayed, now);
    }

    @Test
    void theFirstSecondThatDiffersIsNamed() throws IOException {
        String message = "the execution differs from the recorded one, starting less than a second after ";
        assertNull(difference(SCHEDULE, steps(1, 5)));
        assertEquals(message + "3s", difference(SCHEDULE, steps(1, 3, 5)));
        assertEquals(message + "5s", difference(SCHEDULE, steps(1)));
        assertEquals(message + "7s", difference(SCHEDULE, steps(1, 5, 7)));
    }

    @Test
    void anEditedScheduleIsNotCompared() throws IOException {
        assertNull(difference(new Schedule(Header.of("toy", 1, 2), List.of()), steps(9)));
    }
}
