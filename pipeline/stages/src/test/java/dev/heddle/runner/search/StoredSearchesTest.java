package dev.heddle.runner.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.search.Tally;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checkpoint of an earlier release. Its search of a cluster met a known defect, and had a cautious execution. */
class StoredSearchesTest {
    private static final List<String> DEFECT = List.of("known defect long-pause");

    @Test
    void aCheckpointOfVersion1KeepsItsFindingsAndCounts(@TempDir Path run) throws IOException, URISyntaxException {
        Path copy = Files.createDirectory(run.resolve("checkpoint"));
        try (Stream<Path> files = Files.list(stored("checkpoint"))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        try (CheckpointFiles files = new CheckpointFiles(run, CheckpointFiles.settingsIn(run).orElseThrow())) {
            CheckpointFiles.Contents contents = files.read().orElseThrow();

            assertEquals(DEFECT, contents.failures().stream().map(found -> found.failing().signature()).toList());
            assertCounts(contents.progress().checkpoint().tally());
            assertEquals(List.of("excused any violation after the known defect long-pause"),
                    contents.progress().checkpoint().tally().statistics().texts(Remark.Topic.OUTDATED));

            files.writeCode(contents.code());
            files.write(contents.progress(), contents.failures());
            assertEquals(contents, files.read().orElseThrow(), "it reads back what it writes");
        }
    }

    private static void assertCounts(Tally tally) {
        assertEquals(12, tally.executions());
        assertEquals(12, tally.statistics().history().before(Long.MAX_VALUE).executions());
        assertEquals(Map.of("long-pause", 1L), tally.statistics().endsByDefect());
    }

    private static Path stored(String name) throws URISyntaxException {
        return Path.of(Objects.requireNonNull(StoredSearchesTest.class.getResource(name)).toURI());
    }
}
