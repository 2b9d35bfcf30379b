package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.maven.TestReport.Case;
import dev.heddle.maven.TestReport.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplayMojoTest {
    private static final Path PROJECT = Path.of("project").toAbsolutePath();
    private static final Path CORPUS = PROJECT.resolve("src/test/heddle");

    private static Path folder(String... schedules) {
        return ReplayMojo.folderOfAll(CORPUS, Stream.of(schedules).map(PROJECT::resolve).toList());
    }

    @Test
    void corpusScheduleIsNamedByItsRelativePath() {
        assertEquals(CORPUS, folder("src/test/heddle/x/a.schedule"));
        assertEquals(CORPUS, folder("src/test/heddle/x/a.schedule", "src/test/heddle/x/../y/a.schedule"));
    }

    @Test
    void otherSchedulesAreNamedRelativeToTheirCommonFolder() {
        assertEquals(PROJECT.resolve("runs/z"), folder("runs/z/a.schedule"));
        assertEquals(PROJECT.resolve("runs"), folder("runs/z/a.schedule", "runs/y/../x/a.schedule"));
        assertEquals(PROJECT, folder("runs/z/a.schedule", "src/test/heddle/a.schedule"));
        assertEquals(PROJECT.getParent(), folder("runs/z/a.schedule", "../runs/z/a.schedule"));
        assertEquals(PROJECT.getRoot(), ReplayMojo.folderOfAll(CORPUS,
                List.of(PROJECT.resolve("a.schedule"), PROJECT.getRoot().resolve("no such folder/a.schedule"))));
    }

    @Test
    void aFixedBugWithOtherHashesIsSkipped() throws IOException {
        ResultJson strict = ResultJson.parse("""
                {"outcome":"diverged","message":"differs at 2s","expected":"mutex","divergence":null}""");
        Case result = ReplayMojo.judge(strict, strict, "");
        assertEquals(Status.SKIPPED, result.status());
        assertEquals("shows no violation, but no longer replays exactly: differs at 2s", result.message());
        assertTrue(result.text().startsWith("This is normal"), result.text());
    }

    @Test
    void otherHashesFailAScheduleWithoutARecordedViolation() throws IOException {
        ResultJson strict = ResultJson.parse("""
                {"schedule":"a","outcome":"diverged","message":"differs at 2s"}""");
        String advice = "if the new behavior is intended, record the schedule again or remove it";
        assertEquals(new Case("a", 0, Status.FAILED, "differs at 2s", advice), ReplayMojo.judge(strict, strict, ""));
    }

    @Test
    void theLenientReplayDecidesIfAnEventIsNotPossible() throws IOException {
        ResultJson strict = ResultJson.parse("""
                {"outcome":"diverged","expected":"mutex","divergence":{"event":3,"expectedEvent":"boot n1"}}""");
        Case fixed = ReplayMojo.judge(strict, ResultJson.parse("{\"outcome\":\"not-reproduced\"}"), "");
        assertEquals(Status.SKIPPED, fixed.status());
        assertTrue(fixed.text().startsWith("expected: boot n1\n"), fixed.text());
        assertEquals(new Case("", 0, Status.FAILED, "violated, though it diverges at event 3", "steps"),
                ReplayMojo.judge(strict, ResultJson.parse("{\"violation\":{\"headline\":\"violated\"}}"), "steps"));
        assertEquals(Status.ERROR, ReplayMojo.judge(strict, ResultJson.parse("{\"outcome\":\"error\"}"), "").status());
    }
}
