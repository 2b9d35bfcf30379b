package dev.heddle.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.ScheduleOrigin;
import dev.heddle.runner.schedule.ScheduleFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The repository says exactly where its schedules and the actions of its workflows come from. */
class ProvenanceTest {
    @Test
    void eachScheduleStatesItsTrueOrigin() throws IOException {
        List<Path> schedules = SourceTree.files(List.of(".schedule")).stream()
                // The files of earlier releases stay as those wrote them, and their README has their origins.
                .filter(file -> !file.startsWith(SourceTree.root().resolve("tools/cli/src/test/stored"))).toList();
        List<Path> wrong = new ArrayList<>();
        for (Path file : schedules) {
            String text = Files.readString(file);
            // A handwritten schedule has no checksum to verify, and may be malformed on purpose.
            ScheduleOrigin origin = text.contains("\norigin: " + ScheduleOrigin.WRITTEN.words())
                    ? ScheduleOrigin.WRITTEN
                    : ScheduleFile.read(file.toString()).origin();
            if (!text.contains("\norigin: " + origin.words())) {
                wrong.add(SourceTree.root().relativize(file));
            }
        }
        assertEquals(List.of(), wrong, "give each the header 'origin: edited' or 'origin: written by hand'");
        assertTrue(schedules.size() > 50, schedules::toString);
    }

    @Test
    void actionsArePinnedByCommit() {
        List<String> used = SourceTree.files(List.of(".yml", ".yaml", ".md")).stream()
                .flatMap(file -> SourceTree.lines(file).stream())
                .filter(line -> line.matches("[ -]*uses: (?!\\./|OWNER/heddle@).*")).toList();
        assertEquals(List.of(), used.stream().filter(line -> !line.matches(".*@[0-9a-f]{40} # v.*")).toList());
        assertTrue(used.size() > 10, used::toString);
    }
}
