package dev.heddle.cli.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.stored.StoredFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** No format gets a new version without a stored file of that version. The other tests here open all of them. */
class StoredVersionsTest {
    private static final String REMEDY = "store a file of each version; see src/test/stored/README.md";

    @Test
    void eachVersionOfResultsIsStored() throws IOException {
        // No release has written versions 8 to 11. The files of version 7 pass through their migrations.
        List<Integer> expected = from(7, StoredFormat.RESULT.version()).stream()
                .filter(version -> version < 8 || version > 11).toList();

        assertEquals(expected, StoredFiles.versionsOf("result"), REMEDY);
        assertFilesBeginWith("result", "{\"heddleResult\":%d,");
    }

    @Test
    void eachVersionOfCheckpointsIsStored() throws IOException {
        assertEquals(from(1, StoredFormat.CHECKPOINT.version()), StoredFiles.versionsOf("checkpoint"), REMEDY);
        assertFilesBeginWith("checkpoint", "{\"heddleCheckpoint\":%d,");
    }

    @Test
    void eachVersionOfExportsIsStored() throws IOException {
        CliRun export = CliRun.distribution("export", StoredFiles.ROOT + "/schedule-1/left-first.schedule");

        int version = ((Number) export.json().get("heddleEvents")).intValue();
        assertEquals(from(1, version), StoredFiles.versionsOf("export"), REMEDY);
        assertFilesBeginWith("export", "{\"heddleEvents\":%d,");
    }

    @Test
    void eachVersionOfSchedulesIsStored() throws IOException {
        List<Integer> stored = StoredFiles.versionsOf("schedule");
        String newest =
                Files.readString(StoredFiles.ROOT.resolve("schedule-" + stored.getLast() + "/minimized.schedule"));
        String next = newest.replaceFirst("[0-9]+", String.valueOf(stored.getLast() + 1));

        assertEquals(from(1, stored.getLast()), stored, REMEDY);
        assertEquals("pingpong", ScheduleFile.parse("newest", newest).header().target());
        assertThrows(UsageException.class, () -> ScheduleFile.parse("next", next), REMEDY);
    }

    @Test
    void noFileHasAnAbsolutePath() throws IOException {
        for (Path file : StoredFiles.filesIn(StoredFiles.ROOT)) {
            assertFalse(Files.readString(file).matches("(?s).*/(tmp|home|root|work|Users)/.*"), file::toString);
        }
    }

    private static List<Integer> from(int oldest, int newest) {
        return IntStream.rangeClosed(oldest, newest).boxed().toList();
    }

    private static void assertFilesBeginWith(String format, String beginning) throws IOException {
        for (int version : StoredFiles.versionsOf(format)) {
            for (Path file : StoredFiles.filesIn(StoredFiles.ROOT.resolve(format + "-" + version))) {
                if (file.toString().endsWith(".json")) {
                    String expected = beginning.replace("%d", String.valueOf(version));
                    assertTrue(Files.readString(file).startsWith(expected), file::toString);
                }
            }
        }
    }
}
