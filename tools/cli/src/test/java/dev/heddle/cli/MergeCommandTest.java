package dev.heddle.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.Share;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.suite.SuiteResults;
import dev.heddle.runner.suite.TestVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code heddle fuzz --share}, and {@code heddle merge}. */
class MergeCommandTest {
    @TempDir
    private Path folder;

    private CliRun run(String out, String... arguments) {
        return CliRun.toy(Stream.concat(Stream.of(arguments), Stream.of("--out", folder.resolve(out).toString()))
                .toArray(String[]::new));
    }

    private CliRun merge(String... options) {
        return run("merged", Stream.concat(Stream.of("merge", folder.resolve("shares").toString(), "--json"),
                Stream.of(options)).toArray(String[]::new));
    }

    private String file(String out, String name) throws IOException {
        return Files.readString(folder.resolve(out).resolve("toy-greedy-45-7").resolve(name));
    }

    @Test
    void mergedSharesGiveTheFilesOfOneCampaign() throws IOException {
        String[] campaign = {
            "fuzz", "toy", "--bug", ToyTargets.GREEDY, "--seed", "7", "--keep-going", "--executions", "60"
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
        for (String member : List.of("executions", "deliveries", "virtualTime", "endedBy", "causes", "notCovered",
                "unchecked")) {
            assertEquals(whole.get(member), merged.json().get(member), member);
        }
    }

    @Test
    void missingShareIsAnErrorUnlessTheOthersFoundSomething() {
        run("shares", "fuzz", "toy", "--seed", "7", "--executions", "10", "--share", "2/2");
        assertRefused("the results of 1/2 are missing or incomplete, and the others found nothing");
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

        assertRefused("--accept is 'causes.txt with the checksum ", "--accept=" + folder.resolve("causes.txt"));
    }

    @Test
    void sharesMayDifferInTheirOutput() {
        run("shares", "fuzz", "toy", "--seed", "7", "--executions", "10", "--share", "1/2");
        run("shares", "fuzz", "toy", "--seed", "7", "--executions", "10", "--share", "2/2", "--quiet");

        assertEquals(10L, merge().json().get("executions"));
    }

    @Test
    void invalidInputIsRejected() throws IOException {
        Path shares = Files.createDirectories(folder.resolve("shares"));
        assertRefused("there is no result of 'fuzz --share' or 'test' in " + shares);
        Files.writeString(shares.resolve("part-1-of-2.json"), "part\tx");
        assertRefused("part-1-of-2.json is damaged, or was not written by 'fuzz --share'");
        assertTrue(CliRun.toy("fuzz", "toy", "--seed", "1", "--share", "3/2").err()
                .contains("must be of the form K/N"));
        assertTrue(CliRun.toy("fuzz", "toy", "--share", "1/2").err().contains("--share needs --seed"));
        assertTrue(CliRun.toy("fuzz", "toy", "--share", "1/2", "--join", "localhost").err()
                .contains("--join and --share cannot be combined"));
    }

    /** Runs the only part of a campaign, and returns its file. */
    private Path onlyPart() {
        run("shares", "fuzz", "toy", "--seed", "7", "--executions", "10", "--share", "1/1");
        return folder.resolve("shares/toy-none-7/part-1-of-1.json");
    }

    @Test
    @Tag("long")
    void theClassPathComesOnlyFromTheCommandLine() {
        Path shares = folder.resolve("shares");
        CliRun.fuzzCase("Logins", shares, "--executions 1 --commands 0 --share 1/1");
        String[] merge = {"merge", shares.toString(), "--out", folder.resolve("merged").toString()};
        String loaded = "seed 1: dev.heddle.cases.Logins";
        assertTrue(CliRun.withTestClasses(merge).toString().contains(loaded));
        assertTrue(CliRun.distribution(merge).err().contains("give 'merge' the same --classpath"));
    }

    @Test
    @Tag("long")
    void aPartCannotBringItsOwnClasses() throws IOException {
        Path shares = folder.resolve("shares");
        CliRun.fuzzCase("Logins", shares, "--executions 1 --commands 0 --share 1/1");
        Path part = shares.resolve("dev.heddle.cases.Logins-none-1/part-1-of-1.json");
        Files.writeString(part, Files.readString(part).replaceFirst(",\"--", ",\"--classpath=target/test-classes\"$0"));

        CliRun run = CliRun.distribution("merge", shares.toString(), "--out", folder.resolve("merged").toString());
        assertFalse(run.toString().contains("seed 1: dev.heddle.cases.Logins"), "the class was loaded: " + run);
        assertTrue(run.err().contains("part-1-of-1.json is damaged"), run.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"toy --as-test=corpus", "toy --accept=pom.xml", "@pom.xml", "toy @pom.xml", "--classpath=.",
        "toy --join=localhost"})
    void aPartCannotNameAFileOrAHost(String arguments) throws IOException {
        Path part = onlyPart();
        String list = "\"arguments\":[\"";
        Files.writeString(part, Files.readString(part).replace(list + "toy", list + arguments.replace(" ", "\",\"")));
        assertRefused("part-1-of-1.json is damaged");
    }

    @Test
    void aMemberThatIsNullIsDamage() throws IOException {
        Path part = onlyPart();
        Files.writeString(part, Files.readString(part).replace("\"part\":", "\"part\":null,\"other\":"));
        assertRefused("part-1-of-1.json is damaged");
    }

    @Test
    void aLinkAmongTheResultsIsNotWrittenThrough() throws IOException {
        Path victim = Files.writeString(folder.resolve("victim"), "mine");
        Path shares = Files.createDirectories(folder.resolve("shares"));
        new SuiteResults(0, Share.WHOLE, List.of(TestVerdict.withoutClass("a"))).write(shares);
        Files.createSymbolicLink(shares.resolve("summary.md"), victim);

        CliRun merged = run("shares", "merge", shares.toString());
        assertEquals("mine", Files.readString(victim));
        assertTrue(merged.err().contains("summary.md is a symbolic link"), merged.err());
    }

    @Test
    void aPartThatLacksExecutionsDoesNotPass() throws IOException {
        Path part = onlyPart();
        String whole = Files.readString(part);
        Files.writeString(part, whole.replace("\"executions\":10", "\"executions\":9"));
        assertRefused("the results of 1/1 are missing or incomplete");
        Files.writeString(part, whole.substring(0, whole.indexOf("\"nanos\"")));
        assertRefused("part-1-of-1.json is damaged");
    }

    @Test
    void aPartOfAnotherVersionIsRefusedInOneLine() throws IOException {
        Path part = onlyPart();
        Files.writeString(part, "{\"version\":2,\"outcome\":{}}");
        assertRefused(part + " has format version 2, but this Heddle reads version 1; use the same version");
        assertEquals(1, merge().err().lines().count());
    }

    private void assertRefused(String message, String... options) {
        CliRun merged = merge(options);
        assertEquals(ExitCode.USAGE, merged.exit(), merged.toString());
        assertTrue(merged.err().contains(message), merged.err());
    }
}
