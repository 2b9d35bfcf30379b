package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A saved schedule follows its call through changes to the application. */
@Tag("long")
class EditedServicesTest {
    @TempDir
    private Path out;

    private String find(String scenario, String options) throws IOException {
        CliRun run = CliRun.fuzzCase("EditedServices#" + scenario, out, "--executions 300 " + options);
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        try (Stream<Path> files = Files.walk(out)) {
            return Files
                    .readString(files.filter(file -> file.endsWith("minimized.schedule")).findFirst().orElseThrow());
        }
    }

    private CliRun replay(String schedule, String edit, String option) throws IOException {
        Path file = Files.writeString(out.resolve(edit + ".schedule"),
                schedule.replace("\nseed:", "\ntarget-options: edit=" + edit + "\nseed:"));
        return CliRun.withTestClasses("replay", option, file.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|',
            textBlock = """
                    halfTransfer | --faults service                 | fail-call n1 -> book POST /entries #2
                    newKey       | --faults service                 | fail-call reply to n1 -> book POST /entries #2
                    halfTransfer | --faults http-error              | error-before n1 -> book 503 on request
                    newKey       | --faults http-error              | error-after n1 -> book 503 on request
                    halfTransfer | --faults reset                   | cut-off n1 -> book
                    halfTransfer | --faults hang                    | hang n1 -> book
                    newKey       | --faults slow-service            | slow-service n1
                    newKey       | --faults partition               | book -> n1 on reply to
                    halfTransfer | --faults crash                   | crash n1
                    newKey       | --faults delay                   | delay n1 -> book
                    unsaved      | --faults storage                 | storage-error n1 write
                    emptyFile    | --faults crash                   | crash n1 during
                    halfTransfer | --faults service --trials 0      | POST /entries #
                    halfTransfer | --faults crash --trials 0        | crash n1
                    """)
    void aScheduleFailsAfterHarmlessEditsAndPassesAfterTheFix(String scenario, String options, String fault)
            throws IOException {
        String schedule = find(scenario, options);
        assertTrue(schedule.contains(fault), schedule);

        for (String edit : List.of("slower", "faster")) {
            CliRun edited = replay(schedule, edit, "--no-explanation");
            assertEquals(ExitCode.VIOLATION, edited.exit(), () -> edit + ": " + schedule + edited);
        }
        CliRun fixed = replay(schedule, "fixed", "--as-test");
        assertEquals(ExitCode.OK, fixed.exit(), () -> schedule + fixed);
        assertTrue(fixed.out().contains("passed"), () -> schedule + fixed);
    }

    @Test
    void theExplanationNamesTheCallAndWithoutItTheScheduleIsStale() throws IOException {
        String schedule = find("halfTransfer", "--faults service");
        String call = "'n1 -> book: POST /entries #2 for POST /transfers/*'";

        CliRun failed = replay(schedule, "slower", "--times=2");
        assertTrue(failed.toString().contains("the request " + call + " will be lost"), failed::toString);
        CliRun stale = replay(schedule, "renamed", "--as-test");
        assertTrue(stale.toString().contains("the call " + call + " never comes"), stale::toString);
        assertEquals(ExitCode.INCONCLUSIVE, stale.exit(), stale::toString);
    }

    @Test
    void anAcceptedFailureDoesNotCoverAnotherCall() throws IOException {
        Path accepted = out.resolve("accepted.txt");
        String options = "--executions 4 --no-minimize --accept " + accepted;
        CliRun.fuzzCase("EditedServices#halfTransfer", out, options + " --write-accepted");
        assertEquals(ExitCode.OK, CliRun.fuzzCase("EditedServices#halfTransfer", out, options).exit());

        Files.writeString(accepted, Files.readString(accepted).replace("/entries #2", "/entries"));
        assertEquals(ExitCode.VIOLATION, CliRun.fuzzCase("EditedServices#halfTransfer", out, options).exit());
    }

    @Test
    void aScheduleFollowsItsCallIfASimilarOneIsAddedBeforeIt() throws IOException {
        CliRun run = replay(find("namedCredit", "--faults service"), "fee", "--no-explanation");

        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"service", "crash"})
    void aFaultFollowsItsCallToAnotherReplica(String faults) throws IOException {
        String schedule = find("halfTransfer", "--faults " + faults).replace("nodes: 2", "nodes: 3")
                .replace("c1 -> n1", "c1 -> n2");
        CliRun run = replay(schedule, "replicated", "--no-explanation");
        assertEquals(ExitCode.VIOLATION, run.exit(), () -> schedule + run);
    }
}
