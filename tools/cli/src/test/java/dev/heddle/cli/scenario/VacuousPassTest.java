package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A search or a regression schedule that has checked next to nothing does not pass. */
@Tag("long")
class VacuousPassTest {
    private static final String COUNTERS = "dev.heddle.cases.Counters";

    @TempDir
    private Path out;
    @TempDir
    private Path regressions;

    private CliRun fuzz(String scenario, String options) {
        return CliRun.fuzzCase("Counters#" + scenario, out, "--regressions " + regressions + " " + options);
    }

    private Path keep(String target, String header, String command) throws IOException {
        return Files.writeString(regressions.resolve("kept.schedule"), """
                heddle-schedule 2
                target: %s
                nodes: 1
                network: fifo
                seed: 1
                timing: simulated
                %s

                at 0s command c1 -> shop buy tea 1
                at 1s command c1 -> shop %s
                at 2s end
                """.formatted(target, header, command));
    }

    private static void expect(CliRun run, int exit, String words) {
        assertEquals(exit, run.exit(), run::toString);
        assertTrue((run.out() + run.err()).contains(words), run::toString);
    }

    @Test
    void mostCommandsMustGetAReply() {
        expect(fuzz("seldomReplies", "--executions 20"), ExitCode.INCONCLUSIVE, ".waives(\"replies:ask\")");
        expect(fuzz("seldomReplies", "--executions 20 --waive replies:ask"), ExitCode.OK, "waived: replies:ask");
    }

    @Test
    void commandsThatAreInProgressAtTheDeliveryLimitDoNotCount() {
        expect(fuzz("busy", "--executions 10 --max-deliveries 300"), ExitCode.OK, "reached the delivery limit");
    }

    @Test
    void commandsThatGetAtMostAnErrorAreOneWay() {
        expect(fuzz("mostlyOneWay", "--executions 50"), ExitCode.OK, "no violation");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            oversells | violation: in-stock | 'buy tea 1 '        | 10 | in-stock violated
            oversells | violation: in-stock | ' buy tea 1'        | 10 | in-stock violated
            oversells | violation: in-stock | 'buy tea 1 # again' | 14 | kept.schedule:10
            oversells | violation: in-stock | 'wave # again'      | 14 | the scenario never sends a command like
            oversells | violation: in-stock | buy  tea 1          | 14 | the scenario never sends a command like
            oversells | violation: in-stock | byu tea 1           | 14 | the scenario never sends a command like
            oversells | violation: in-stock | buy tae 1           | 14 | .waives("replayed:kept.schedule")
            oversells | violation: in-stock | look                |  0 | passed
            oversells | violation: in-stock | buy tea 0           |  0 | passed
            oversells | origin: edited      | 'buy tea 1 # again' | 14 | give a comment a line of its own
            oversells | origin: edited      | buy two coffees     |  0 | passed
            oversells | origin: edited      | count               |  0 | passed
            tagged    | violation: in-stock | 'wave #friend'      |  0 | passed
            tagged    | origin: edited      | 'wave #stranger'    |  0 | passed
            """)
    void anEditedCommandIsNotJustIgnored(String scenario, String header, String command, int exit, String words)
            throws IOException {
        Path file = keep(COUNTERS + "#" + scenario, header, command);

        expect(CliRun.withTestClasses("replay", "--as-test", file.toString()), exit, words);
    }

    @ParameterizedTest
    @CsvSource({"'count ', 0, passed", "'count # again', 14, is stale"})
    void theProbeOfAScriptIsNotJustLeftOut(String probe, int exit, String words) throws IOException {
        Path file = keep(COUNTERS + "#listed", "origin: edited", "count");
        String script = "send shop buy tea 1\nprobe shop " + probe + "\ncheck for 10s\n";
        Files.writeString(file, Files.readString(file).replaceFirst("(?s)at 0s.*", script));

        expect(CliRun.withTestClasses("replay", "--as-test", file.toString()), exit, words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dev.heddle.cases.Counters#oversells |  0 | no violation
            raft                                |  0 | no violation
            test:shop.CartTest#empties          |  0 | no violation
            dev.heddle.cases.Counters#renamed   |  2 | kept.schedule is never replayed
            dev.heddle.cases.Renamed            | 14 | dev.heddle.cases.Renamed is not on the classpath
            rafts                               | 14 | .waives("replayed:kept.schedule")
            """)
    void theScenarioOfEachScheduleMustExist(String target, int exit, String words) throws IOException {
        keep(target, "violation: in-stock", "buy tea 1");

        expect(fuzz("mostlyOneWay", "--executions 10"), exit, words);
    }

    @Test
    void aScheduleForAnotherClasspathCanBeWaived() throws IOException {
        keep("shop.Elsewhere", "violation: in-stock", "buy tea 1");

        expect(fuzz("mostlyOneWay", "--executions 10 --waive replayed:kept.schedule"), ExitCode.OK, "is not replayed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            src/heddle    | src/test/scala |  0 | it is replayed with the scenarios in
            src/test/java | src/heddle     |  0 | it is replayed with the scenarios in
            src/heddle    | src/heddle     | 14 | if the scenario was renamed
            src/test/java | src/test/scala | 14 | if the scenario was renamed
            """)
    void theTestsAndSrcHeddleLeaveEachOthersSchedules(String searched, String other, int exit, String words)
            throws IOException {
        Path module = regressions;
        regressions = Files.createDirectories(module.resolve("src/test/heddle"));
        for (String source : List.of(searched + "/dev/heddle/cases/Counters.java", other + "/shop/Sale.scala")) {
            Files.createDirectories(module.resolve(source).getParent());
            Files.createFile(module.resolve(source));
        }
        keep("shop.Sale$Winter#sells", "violation: in-stock", "buy tea 1");

        expect(fuzz("mostlyOneWay", "--executions 10"), exit, words);
    }

    @Test
    void aBundledTargetLeavesTheSchedulesOfAProject() throws IOException {
        keep("shop.Sale", "violation: in-stock", "buy tea 1");

        expect(CliRun.fuzzToy(out, "--executions=10", "--regressions=" + regressions), ExitCode.OK, "no violation");
    }
}
