package dev.heddle.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.runner.Shard;
import dev.heddle.runner.embedded.EmbeddedSuite;
import dev.heddle.runner.result.MergedTests;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.verdict.TestVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The files that Gradle and sbt leave, even if each class runs in a JVM of its own. */
class BuildSummaryTest {
    private static final Path OUT = Path.of("target", "heddle", "test");

    static class One {
        @Test
        void first() {}
    }

    static class Two {
        @Test
        void second() {}
    }

    private static void run(String shard, Class<?>... classes) {
        for (Class<?> type : classes) {
            EmbeddedSuite.start(Map.of(type, List.of()), List.of(),
                    Map.of("heddle.executions", "1", "heddle.shard", shard)::get).result().join();
        }
    }

    @Test
    void theSummaryHasTheLatestRunOfEachClass() throws IOException {
        Files.deleteIfExists(OUT.resolve(Shard.WHOLE.fileName()));
        run("1/1", One.class, Two.class, One.class);

        String summary = "2 tests, in the default schedule: 2 passed";
        assertEquals(OutputFiles.COMMENT + "\n### Heddle: " + summary + "\n",
                Files.readString(OUT.resolve("summary.md")));
        assertTrue(Files.readString(OUT.resolve("index.html")).contains(summary));
    }

    @Test
    void theSummaryStatesTheBoundOfAnEarlierSearch() throws IOException {
        EmbeddedSuite.start(Map.of(One.class, List.of()), List.of(), Map.of("heddle.executions", "2")::get).result()
                .join();
        run("1/1", Two.class);

        for (String page : List.of("summary.md", "index.html")) {
            assertTrue(Files.readString(OUT.resolve(page)).contains("60 ms"), page);
        }
    }

    @Test
    void thePartsCanBeMergedEvenIfOneIsEmpty() {
        run("1/2", One.class);
        run("2/2", One.class);

        List<Path> parts = List.of(OUT.resolve(new Shard(1, 2).fileName()), OUT.resolve(new Shard(2, 2).fileName()));
        assertEquals(List.of("first PASSED"), merged(parts).stream()
                .map(verdict -> verdict.test() + " " + verdict.status()).toList());
    }

    private static List<TestVerdict> merged(List<Path> files) {
        MergedTests sum = new MergedTests(files.stream().map(ResultFile::read).toList());
        assertEquals(Optional.empty(), sum.missingShards());
        return sum.verdicts();
    }
}
