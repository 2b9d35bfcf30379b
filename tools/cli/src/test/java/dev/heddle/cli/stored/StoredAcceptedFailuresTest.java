package dev.heddle.cli.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.save.AcceptedFailures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each entry that an earlier build has accepted covers the same failure, or is reported as outdated. */
class StoredAcceptedFailuresTest {
    private static final Path ACCEPTED = StoredFiles.ROOT.resolve("accepted");

    @TempDir
    private Path out;

    private CliRun fuzzPingPong(Path list) {
        return CliRun.bundled("fuzz", "pingpong", "--bug", "pong-eager", "--seed", "1", "--executions", "10",
                "--no-minimize", "--accept", list.toString(), "--out", out.toString());
    }

    @Test
    void aSignatureCoversTheSameFailure() {
        CliRun run = fuzzPingPong(ACCEPTED.resolve("accepted-failures.txt"));

        assertTrue(run.out().contains("no other violation"), run::toString);
        assertFalse(run.err().contains("outdated"), run::toString);
    }

    @Test
    void aCauseIsReportedAsOutdated() {
        CliRun run = fuzzPingPong(ACCEPTED.resolve("causes.txt"));

        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertTrue(run.err().contains("causes.txt is outdated, and accepts nothing"), run::toString);
    }

    @Test
    void aSignatureThatNoLongerMatchesIsReportedAsOutdated() throws IOException {
        String stored = Files.readString(ACCEPTED.resolve("accepted-failures.txt"));
        Path other = Files.writeString(out.resolve("other.txt"), stored.replace("at ball on", "at Ball on"));

        CliRun run = fuzzPingPong(other);

        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertTrue(run.err().contains("at Ball on ping, served=#, returned=#' may be outdated"), run::toString);
    }

    @Test
    @Tag("long")
    void theSignatureOfAWarningCoversTodaysQuestion() {
        CliRun run = CliRun.fuzzCase("ListedServices#forgetful", out,
                "--executions 2 --accept " + ACCEPTED.resolve("accepted-failures.txt"));

        assertEquals(ExitCode.OK, run.exit(), run::toString);
        assertTrue(run.out().contains("no other violation"), run::toString);
    }

    @Test
    void aListUnderItsFormerNameAcceptsNothingAndGetsANote() throws IOException {
        Path regressions = Files.createDirectory(out.resolve("regressions"));
        Files.copy(ACCEPTED.resolve("accepted-failures.txt"), regressions.resolve("known-flaky.txt"));

        CliRun run = CliRun.bundled("fuzz", "pingpong", "--bug", "pong-eager", "--seed", "1", "--executions", "10",
                "--no-minimize", "--regressions", regressions.toString(), "--out", out.resolve("runs").toString());

        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertTrue(run.err().contains("rename it to accepted-failures.txt"), run::toString);
    }

    @Test
    void theFormatOfAListOfKnownFlakyTestsIsRead() {
        AcceptedFailures accepted = AcceptedFailures.read(ACCEPTED.resolve("known-flaky.txt"), false);

        assertEquals(Set.of("AssertionFailedError at Hasty.doesNotWait+2"), accepted.signatures("Hasty#doesNotWait"));
        assertEquals("test:Hasty#doesNotWait", accepted.schedules().getFirst().header().target());
    }
}
