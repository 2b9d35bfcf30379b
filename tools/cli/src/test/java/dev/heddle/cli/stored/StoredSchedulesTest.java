package dev.heddle.cli.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schedules of earlier builds replay, their hashes are read, and their exports have no key that today's lack. */
class StoredSchedulesTest {
    @ParameterizedTest
    @CsvSource({
        "schedule-1/raft-45.schedule,    election-safety",
        // It has the former word 'settle'.
        "schedule-1/left-first.schedule, no-progress",
        "schedule-2/minimized.schedule,  no-ball-from-nowhere"})
    void aScheduleReplaysWithItsViolation(String file, String violation) {
        CliRun replay = CliRun.bundled("replay", StoredFiles.ROOT.resolve(file).toString());

        assertEquals(ExitCode.VIOLATION, replay.exit(), replay::toString);
        assertTrue(replay.out().contains("violated as recorded, " + violation), replay::toString);
    }

    /** Its header has the former word {@code invariants}. */
    @Test
    @Tag("long")
    void aClusterThatFormsAndCollapsesReplays() {
        CliRun replay = CliRun.bundled("replay", StoredFiles.ROOT + "/schedule-2/two-crashes.schedule", "--json");

        assertEquals(ExitCode.VIOLATION, replay.exit(), replay::toString);
        assertTrue(replay.out().contains("majority-survives"), replay::toString);
        assertFalse(replay.toString().contains("never formed"), replay::toString);
    }

    @Test
    void theHashesAreCompared(@TempDir Path copy) throws IOException {
        Path hashes = StoredFiles.copy("schedule-2", copy).resolve("minimized.hashes");
        Files.writeString(hashes, Files.readString(hashes).replaceFirst("0s [0-9a-f]{8}", "0s 00000000"));

        CliRun replay = CliRun.bundled("replay", copy.resolve("minimized.schedule").toString());

        assertTrue(replay.toString().contains("differs from the recorded one"), replay::toString);
    }

    @Test
    void anExportKeepsItsKeys() throws IOException {
        Path stored = StoredFiles.ROOT.resolve("export-1");
        Set<String> before = keysIn(CliRun.json(Files.readString(stored.resolve("steps.json"))));

        Set<String> lost = new TreeSet<>(before);
        lost.removeAll(keysIn(CliRun.bundled("export", stored.resolve("minimized.schedule").toString()).json()));

        assertTrue(before.contains("steps.changes.after"), before::toString);
        assertEquals(Set.of(), lost);
    }

    /** Returns the paths of all keys, such as {@code steps.changes.after}. */
    private static Set<String> keysIn(Object json) {
        Set<String> keys = new TreeSet<>();
        if (json instanceof List<?> elements) {
            elements.forEach(element -> keys.addAll(keysIn(element)));
        } else if (json instanceof Map<?, ?> members) {
            members.forEach((key, value) -> {
                keys.add(key.toString());
                keysIn(value).forEach(inner -> keys.add(key + "." + inner));
            });
        }
        return keys;
    }
}
