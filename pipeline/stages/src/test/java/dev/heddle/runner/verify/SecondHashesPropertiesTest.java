package dev.heddle.runner.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.SavedForms;
import dev.heddle.harness.support.text.SeededCases;
import dev.heddle.runner.UsageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecondHashesPropertiesTest {
    private static final Schedule SCHEDULE = new Schedule(Header.of("toy", 1, 1), List.of());
    private static final List<String> PIECES = List.of("\n", " ", "#", "s", "schedule ", "7s 0123abcd\n", "<<<<<<<\n");

    @TempDir
    Path directory;

    @Test
    void hashesAreReadBackAsAnEditorSavesThem() {
        SeededCases.run(300, rng -> {
            ExecutionRecord execution = draw(rng);
            String written = SecondHashes.of(SCHEDULE, execution);
            String saved = written.lines().map(line -> rng.pick(List.of("", "\n", " # a comment\n"))
                    + SavedForms.margin(rng) + line.replace(" ", SavedForms.blanks(rng)) + SavedForms.margin(rng)
                    + rng.pick(List.of("", " # why"))).collect(Collectors.joining("\n"));
            Path hashes = Files.write(directory.resolve("A.HASHES"), SavedForms.encoded(saved, rng));

            Path schedule = directory.resolve("A.SCHEDULE");
            assertEquals(written.lines().toList(), SecondHashes.read(hashes));
            assertNull(SecondHashes.difference(schedule, SCHEDULE, execution));
            assertNotNull(SecondHashes.difference(schedule, SCHEDULE, SecondHashesTest.steps(1000)));
        });
    }

    @Test
    void damagedHashesAreComparedOrRefusedWithTheirLine() {
        SeededCases.run(1000, rng -> {
            ExecutionRecord execution = draw(rng);
            Path hashes = Files.write(directory.resolve("b.hashes"),
                    SavedForms.damaged(SecondHashes.of(SCHEDULE, execution), PIECES, rng));
            try {
                String difference = SecondHashes.difference(directory.resolve("b.schedule"), SCHEDULE, execution);
                assertTrue(difference == null || difference.matches(".* after [0-9]{1,10}s"), difference);
            } catch (UsageException refusal) {
                assertTrue(refusal.getMessage().matches("\\Q" + hashes + "\\E:[1-9][0-9]*: .+"), refusal::toString);
            }
        });
    }

    private static ExecutionRecord draw(Rng rng) {
        return SecondHashesTest.steps(LongStream.generate(() -> rng.nextInt(100)).limit(6).sorted().toArray());
    }
}
