package dev.heddle.cli.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.runner.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The comparison with serial runs sees what it claims to see, and fails only what others can see. */
@Tag("long")
class ExactComparisonTest {
    private static final String MISTAKE = "--bug mistake ";

    @TempDir
    private Path out;

    private CliRun fuzz(String program, String options) {
        return CliRun.fuzzCase("ComparedPrograms#" + program, out,
                ("--executions 8 --no-minimize " + options).strip());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tickets      | isolation              | POST /count: number is 2, not 1
            doctors      | isolation              | both succeed, which they do in no serial order
            shelf        | survives-restart       | shelf.items is 3, not 0
            unsynced     | survives-restart       | a power loss and a restart undo an acknowledged request
            overwritten  | isolation              | count is 1, not 2
            rpc          | isolation              | POST /rpc/count: count is 1, not 2
            purgedLast   | survives-restart       | POST /queue/count: messages is 1, not 0
            countedLast  | survives-restart       | POST /queue/count: messages is 0, not 1
            cleanedUp    | isolation              | GET /queue/count: messages is 1, not 2
            cleanedUpRpc | isolation              | POST /queue/count: messages is 1, not 2
            viewsIgnored | isolation              | likes is 1, not 2
            projection   | no-recurring-exception | no view
            cart         | atomicity              | gets no reply even 640 seconds after
            """)
    void aMistakeFailsAndItsTwinPasses(String program, String check, String detail) {
        CliRun broken = fuzz(program, MISTAKE + "--json");
        assertEquals(ExitCode.VIOLATION, broken.exit(), broken::toString);
        Map<?, ?> violation = (Map<?, ?>) broken.json().get("violation");
        assertEquals(check, violation.get("invariant"), broken::toString);
        assertTrue(((String) violation.get("detail")).contains(detail), broken::toString);

        CliRun correct = fuzz(program, "");
        assertEquals(ExitCode.OK, correct.exit(), correct::toString);
    }

    @Test
    void theTimeThatARequestTookIsNoFailure() {
        CliRun run = fuzz("timed", "--fail-on-warnings");
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cleanedUp", "cleanedUpRpc"})
    void stateThatAnEarlierTrialLeftIsNoReasonForAMask(String program) {
        CliRun run = fuzz(program, "--json");
        assertEquals(List.of(), run.json().get("masks"), run::toString);
    }

    @Test
    void aPrivateCounterIsAQuestionWhoseLineCoversNoFailure() throws IOException {
        CliRun asking = fuzz("prices", "");
        assertTrue(asking.out().contains("misses is 2, not 1"), asking::toString);
        String accepting = acceptingLinesOf(asking, ".accepts(\"isolation internally in cache: misses\")");
        assertEquals(ExitCode.OK, fuzz("prices", accepting).exit());

        CliRun broken = fuzz("prices", MISTAKE + accepting);
        assertEquals(ExitCode.VIOLATION, broken.exit(), broken::toString);
        assertTrue(broken.out().replaceAll("\\s+", " ").contains("gets no reply"), broken::toString);
    }

    @Test
    void aReplyThatDependsOnTheTimingIsAQuestionButAPollOfAFakeIsNot() throws IOException {
        CliRun correct = fuzz("jobs", "");
        assertEquals(ExitCode.OK, correct.exit(), correct::toString);
        String accepting = acceptingLinesOf(fuzz("jobs", MISTAKE), ".accepts(\"same-reply abort\")");
        assertEquals(ExitCode.OK, fuzz("jobs", MISTAKE + accepting).exit());
    }

    @Test
    void aQuestionAfterOneFaultHidesNoFailureAfterAnother() {
        CliRun run = fuzz("droppedOrDead", "");
        assertEquals(ExitCode.VIOLATION, run.exit(), run::toString);
        assertTrue(run.out().replaceAll("\\s+", " ").contains("is never completed either"), run::toString);
    }

    @Test
    void aLateEffectAfterOneFaultHidesNoLossAfterAnother() throws IOException {
        acceptingLinesOf(fuzz("lateOrDropped", ""),
                ".accepts(\"atomicity POST /count succeeds, but differs in POST carrier/shipments\")");
    }

    /** Checks that a run asks only one question, and returns the option that accepts it. */
    private String acceptingLinesOf(CliRun run, String expected) throws IOException {
        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run::toString);
        List<String> lines = run.out().lines().map(String::strip).filter(line -> line.startsWith(".accepts(")).toList();
        assertEquals(List.of(expected), lines.stream().map(line -> line.split(" //")[0]).toList(), run::toString);
        return "--accept " + Files.write(out.resolve("accepted.txt"), lines);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aRandomChoiceIsNoFailure(int seed) {
        CliRun run = CliRun.withTestClasses("fuzz", "dev.heddle.cases.ComparedPrograms#couriers", "--seed",
                Integer.toString(seed), "--executions", "8", "--fail-on-warnings", "--out", out.toString());
        assertEquals(ExitCode.OK, run.exit(), run::toString);
    }

    @Test
    void aWriteWithoutAVisibleEffectPreventsAPass() {
        CliRun run = fuzz("blind", "");
        assertEquals(ExitCode.INCONCLUSIVE, run.exit(), run::toString);
        assertTrue(run.err().contains("no comparison can see the effect of POST /count"), run::toString);
    }

    @Test
    void aPassCountsItsLeniencies() {
        assertTrue(
                fuzz("viewsIgnored", "").out().contains("lenient: 1 field ignored by the scenario: GET /count: views"));
        assertEquals(Map.of("ignored-field", List.of("GET /count: views")),
                fuzz("viewsIgnored", "--json").json().get("leniencies"));
    }

    @Test
    void anAcceptedFailureDoesNotCoverAnotherOfTheSameProperty() {
        String accepting = "--accept " + out.resolve("accepted.txt") + " ";
        fuzz("views", accepting + "--keep-going --write-accepted");

        assertEquals(ExitCode.OK, fuzz("views", accepting).exit());
        assertEquals(ExitCode.VIOLATION, fuzz("views", accepting + MISTAKE).exit());
    }
}
