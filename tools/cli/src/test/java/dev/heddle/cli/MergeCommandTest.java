package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code heddle fuzz --share}, and {@code heddle merge}. */
class MergeCommandTest {
    @TempDir
    private Path folder;

    private CliRun run(String out, String... arguments) {
        return CliRun.toy(Stream.concat(Stream.of(arguments), Stream.of("--out", folder.resolve(out).toString()))
                .toArray(String[]::new));
    }

    private CliRun merge() {
        return run("merged", "merge", folder.resolve("shares").toString(), "--json");
    }

    private String file(String out, String name) throws IOException {
        return Files.readString(folder.resolve(out).resolve("toy-greedy-45-7").resolve(name));
    }

    @Test
    void mergedSharesGiveTheFilesOfOneCampaign() throws IOException {
        String[] campaign = {
            "fuzz", "toy", "--bug", ToyTargets.GREEDY, "--seed", "7", "--keep-going", "--coverage", "--executions", "60"
        };
        Map<?, ?> whole = run("whole", Stream.concat(Stream.of(campaign), Stream.of("--json")).toArray(String[]::new))
                .json();
        for (String share : List.of("1/3", "2/3", "3/3")) {
            CliRun run = run("shares", Stream.concat(Stream.of(campaign), Stream.of("--share", share))
                    .toArray(String[]::new));
            assertTrue(run.err().contains("the result of part " + share.charAt(0) + " of 3 is in "), run.err());
        }
        CliRun merged = merge();
        assertEquals(ExitCode.VIOLATION, merged.exit(), merged.toString());
        assertEquals(file("whole", "found.schedule"), file("merged", "found.schedule"));
        assertEquals(file("whole", "minimized.schedule"), file("merged", "minimized.schedule"));
        for (String member : List.of("executions", "deliveries", "coverage", "unchecked")) {
            assertEquals(whole.get(member), merged.json().get(member), member);
        }
    }

    @Test
    void missingShareIsAnErrorUnlessTheOthersFoundSomething() {
        run("shares", "fuzz", "toy", "--seed", "7", "--executions", "10", "--share", "2/2");
        assertRefused("the results of 1/2 are missing, and the others found nothing");
        run("shares", "fuzz", "toy", "--seed", "7", "--executions", "10", "--share", "1/2");
        assertEquals(10L, merge().json().get("executions"));
    }

    @Test
    void sharesOfDifferentCampaignsAreRefused() {
        run("shares", "fuzz", "toy", "--seed", "7", "--executions", "10", "--share", "1/2");
        run("shares", "fuzz", "toy", "--seed", "8", "--executions", "10", "--share", "2/2");
        assertRefused("--seed is '7' here and '8' in another one");
    }

    @Test
    void sharesMustAcceptTheSameCauses() throws IOException {
        for (String share : List.of("1/2", "2/2")) {
            Path causes = Files.writeString(folder.resolve("causes.txt"), "a cause of " + share);
            run("shares", "fuzz", "toy", "--seed", "7", "--executions", "10", "--share", share, "--accept=" + causes);
        }

        assertRefused("--accept is 'causes.txt with the checksum ");
    }

    @Test
    void sharesMayDifferInTheirOutput() {
        run("shares", "fuzz", "toy", "--seed", "7", "--executions", "10", "--share", "1/2");
        run("shares", "fuzz", "toy", "--seed", "7", "--executions", "10", "--share", "2/2", "--verbose");

        assertEquals(10L, merge().json().get("executions"));
    }

    @Test
    void invalidInputIsRejected() throws IOException {
        Path shares = Files.createDirectories(folder.resolve("shares"));
        assertRefused("there is no result of 'fuzz --share' or 'test' in " + shares);
        Files.writeString(shares.resolve("part-1-of-2.txt"), "part\tx");
        assertRefused("part-1-of-2.txt is damaged, or was not written by 'fuzz --share'");
        assertTrue(CliRun.toy("fuzz", "toy", "--seed", "1", "--share", "3/2").err()
                .contains("must be of the form K/N"));
        assertTrue(CliRun.toy("fuzz", "toy", "--share", "1/2").err().contains("--share needs --seed"));
        assertTrue(CliRun.toy("fuzz", "toy", "--share", "1/2", "--join", "localhost").err()
                .contains("--join and --share cannot be combined"));
    }

    private void assertRefused(String message) {
        CliRun merged = merge();
        assertEquals(ExitCode.USAGE, merged.exit(), merged.toString());
        assertTrue(merged.err().contains(message), merged.err());
    }
}
