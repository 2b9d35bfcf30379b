package dev.heddle.cli.scenario;

import static dev.heddle.cli.CliRun.distribution;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.explanationfiles.ExplanationFile;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The target {@code cluster}, which tests the settings of a cluster. */
@Tag("long")
class ClusterTargetTest {
    /** The opening, the events of the schedule with the cluster's reactions and their context, and the conclusions. */
    private static final int MAX_LINES = 30;
    private static final Path SCHEDULES = Path.of("../../examples/cluster/schedules");
    private static final Path RECOMMENDED = Path.of("../../checks/scoreboard/resolver.conf");
    private static final Pattern KNOWN_DEFECT = Pattern.compile("\"knownDefect\": ?\"([a-z-]+)\"");

    @TempDir
    private Path directory;

    @Test
    @Tag("slow")
    void shortStabilityGivesTwoSingletons() throws IOException {
        Path schedule = SCHEDULES.resolve("uneven-links.schedule");
        checkedExplanation(schedule);

        Path recommended = directory.resolve("recommended.schedule");
        Files.writeString(recommended, Files.readString(schedule).replace("\"1s\"", "\"20s\""));
        CliRun run = distribution("replay", "--lenient", recommended.toString());
        assertEquals(ExitCode.NOT_REPRODUCED, run.exit(), run.toString());
    }

    @Test
    @Tag("slow")
    void manyPartitionsAreExplainedBriefly() {
        List<String> explanation = checkedExplanation(SCHEDULES.resolve("eleven-events.schedule"));
        assertTrue(explanation.size() <= MAX_LINES, explanation.toString());
    }

    /** Defects of Akka and Pekko, see docs/bugs-found.md. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rolling-update | n3\\S* gets HandOverDone from n1, starts the singleton job
            second-failure | n3 .*resolver, which downs n1, n2 .DownIndirectlyConnected
            two-crashes | resolver, .*DownIndirectlyConnected
            """)
    @Tag("slow")
    void defectsOfAkkaAreExplainedBriefly(String defect, String decision) {
        List<String> explanation = checkedExplanation(SCHEDULES.resolve(defect + ".schedule"));
        assertTrue(explanation.size() <= MAX_LINES && explanation.toString().matches(".*" + decision + ".*"),
                explanation.toString());
    }

    /** Each row of the table in docs/reference/clusters.md. One JVM replays them all, as its start takes longest. */
    @Test
    void eachKnownDefectIsRecognizedInItsSchedule() {
        List<String> defects = List.of("second-failure", "two-crashes", "rolling-update", "new-member",
                "stays-joining", "lost-majority", "long-pause");
        Stream<String> files = defects.stream().map(defect -> SCHEDULES.resolve(defect + ".schedule").toString());

        CliRun run = distribution(Stream.concat(Stream.of("replay", "--json"), files).toArray(String[]::new));

        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertEquals(defects, KNOWN_DEFECT.matcher(run.out()).results().map(found -> found.group(1)).toList());
    }

    @Test
    void whatTheUserCanAvoidIsNoKnownDefect() throws IOException {
        Path impatient = Files.writeString(directory.resolve("impatient.schedule"),
                Files.readString(SCHEDULES.resolve("long-pause.schedule"))
                        .replace("Provider\"", "Provider\",akka.cluster.split-brain-resolver.stable-after=5s"));

        CliRun run =
                distribution("replay", "--json", SCHEDULES.resolve("seed-node.schedule").toString(), "" + impatient);

        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        assertFalse(KNOWN_DEFECT.matcher(run.out()).find(), run.out());
        assertTrue(run.out().contains("use Cluster Bootstrap") && run.out().contains("at least 7s"), run.out());
    }

    @Test
    void aKnownDefectExcusesTwoSingletonsUnlessWarningsFail() {
        List<String> search = List.of("fuzz", "cluster", "--nodes", "3", "--config", RECOMMENDED.toString(),
                "--seed", "1", "--executions", "30", "--no-minimize", "--out", directory.toString());

        CliRun passing = distribution(search.toArray(String[]::new));
        CliRun failing =
                distribution(Stream.concat(search.stream(), Stream.of("--fail-on-warnings")).toArray(String[]::new));

        assertEquals(ExitCode.OK, passing.exit(), passing.toString());
        assertTrue(passing.toString().contains("known defect second-failure"), passing.toString());
        assertTrue(passing.out().contains("no other violation: 30 executions"), passing.out());
        assertEquals(ExitCode.VIOLATION, failing.exit(), failing.toString());
    }

    @Test
    void aRegressionScheduleOfAnotherBugGoesPastAnExcusedViolation() throws IOException {
        Path other = Files.writeString(directory.resolve("other.schedule"),
                Files.readString(SCHEDULES.resolve("rolling-update.schedule"))
                        .replace("violation: one-singleton", "violation: one-entity"));

        CliRun run = distribution("replay", "--as-test", other.toString());

        assertEquals(ExitCode.OK, run.exit(), run.toString());
        assertTrue(run.out().contains("excused by the known defect rolling-update"), run.out());
    }

    private static List<String> checkedExplanation(Path schedule) {
        CliRun run = distribution("replay", schedule.toString(), "--json");
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
        ExplanationFile.check(schedule, run.explanation());
        return run.explanation();
    }

    @ParameterizedTest
    @ValueSource(strings = {"pause n3 40s", "delay n3 -> n1 40s"})
    void theResolverMayRemoveASlowNode(String fault) throws IOException {
        String twoCrashes = Files.readString(SCHEDULES.resolve("two-crashes.schedule"));
        Path slow = Files.writeString(directory.resolve("slow.schedule"),
                twoCrashes.substring(0, twoCrashes.indexOf("\nat ")) + "\nat 20s " + fault + "\nat 58s end\n");
        CliRun run = distribution("replay", "--exact", slow.toString());
        assertEquals(ExitCode.NOT_REPRODUCED, run.exit(), run.toString());
    }

    @Test
    void aMajorityIsHealthyAgainInTheNextRound() throws IOException {
        String twoCrashes = Files.readString(SCHEDULES.resolve("two-crashes.schedule"));
        Path rounds = Files.writeString(directory.resolve("rounds.schedule"), twoCrashes.replace("at 20s crash",
                "at 15s pause n3 0.001s\nat 16s recovery-phase 1s\nat 18s next round\nat 20s crash"));
        CliRun run = distribution("replay", rounds.toString());
        assertEquals(ExitCode.VIOLATION, run.exit(), run.toString());
    }

    /** With the second seed, an actor meets the mistake before the node's start does. */
    @ParameterizedTest
    @ValueSource(strings = {"1", "828524966"})
    void namesAMissingDowningProvider(String seed) throws IOException {
        Path config =
                Files.writeString(directory.resolve("a.conf"),
                        "akka.cluster.downing-provider-class = com.acme.Missing");
        CliRun run = distribution("fuzz", "cluster", "--config", "" + config, "--seed", seed, "--out", "" + directory);
        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
        assertTrue(run.err().contains("com.acme.Missing"), run.err());
    }

    @Test
    void namesTheMistakeInTheSettings() throws IOException {
        Path config = directory.resolve("application.conf");

        Files.writeString(config, "akka.cluster.split-brain-resolver.stable-after = 1s");
        CliRun off = distribution("fuzz", "cluster", "--config", config.toString());
        assertTrue(off.err().contains("the split-brain resolver is disabled"), off.err());

        Files.writeString(config, """
                akka.cluster.downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"
                akka.cluster.split-brain-resolver.stable-afer = 1s
                """);
        CliRun misspelt = distribution("fuzz", "cluster", "--config", config.toString());
        assertTrue(misspelt.err().contains("no setting 'stable-afer'; did you mean stable-after?"), misspelt.err());

        Files.writeString(config, """
                akka.cluster.downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"
                akka.cluster.split-brain-resolver.active-strategy = keep-majorty
                """);
        CliRun strategy = distribution("fuzz", "cluster", "--config", config.toString());
        assertTrue(strategy.err().contains("no strategy 'keep-majorty'; did you mean keep-majority?"), strategy.err());
    }

    @Test
    void refusesAFileWithoutACluster() throws IOException {
        Path config = directory.resolve("application.conf");
        Files.writeString(config, "http.port = 8080");
        CliRun run = distribution("fuzz", "cluster", "--config", config.toString());
        assertEquals(ExitCode.USAGE, run.exit());
        assertTrue(run.err().contains("has no cluster settings"), run.err());
        CliRun missing = distribution("fuzz", "cluster", "--config", "missing.conf");
        assertTrue(missing.err().contains("cannot read missing.conf: no such file"), missing.err());
        CliRun ofRaft = distribution("fuzz", "raft", "--config", config.toString());
        assertTrue(ofRaft.err().contains("--config applies only to the target 'cluster'"), ofRaft.err());
        CliRun asynchronous = distribution("fuzz", "cluster", "--timing", "asynchronous");
        assertTrue(asynchronous.err().contains("which require simulated time"), asynchronous.err());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            akka.cluster.downing-provider-class=${PATH} | a schedule must not read variables
            akka.cluster.downing-provider-class=${?PATH} | a schedule must not read variables
            include file("FILE") | a schedule must not read files
            akka.cluster{include url("file:FILE")} | a schedule must not read files
            include "FILE" | a schedule must not read files
            include classpath("reference.conf") | a schedule must not read files
            akka.log-config-on-start=on | cannot set akka.log-config-on-start
            akka.coordination.lease.kubernetes.namespace-path="FILE" | cannot set akka.coordination
            """)
    void aStrangersScheduleReadsNoVariableAndNoFile(String config, String refusal) throws IOException {
        Path file = Files.writeString(directory.resolve("private.conf"), "akka.cluster.downing-provider-class=CANARY");
        Path schedule = Files.writeString(directory.resolve("stranger.schedule"), """
                heddle-schedule 2
                target: cluster
                nodes: 2
                network: fifo
                seed: 1
                target-options: config=%s
                timing: simulated

                at 1s end
                """.formatted(config.replace("FILE", file.toString()).replace(" ", "\\u0020")));
        CliRun run = distribution("replay", schedule.toString());
        assertFalse(run.toString().contains(System.getenv("PATH")) || run.toString().contains("CANARY"), run.err());
        assertEquals(ExitCode.USAGE, run.exit(), run.toString());
        assertTrue(run.err().contains(refusal), run.err());
    }
}
