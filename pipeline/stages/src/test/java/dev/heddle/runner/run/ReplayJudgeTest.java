package dev.heddle.runner.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.invariant.Finding;
import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.invariant.coverage.Caveats;
import dev.heddle.harness.run.Divergence;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.trace.ExecutionRecord;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.runner.Replay;
import dev.heddle.runner.Shard;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.result.CaseResult;
import dev.heddle.runner.result.Problem;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import dev.heddle.runner.result.TestCase;
import dev.heddle.runner.schedule.ScheduleFile;
import dev.heddle.runner.verdict.Status;
import dev.heddle.runner.verify.SecondHashes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The judge's answers to both of its questions, for replays that are made up. */
class ReplayJudgeTest {
    private static final Violation LOST_UPDATE = Violation.of("no-lost-update", List.of("n1"), "an update is lost");
    private static final String NOTHING = "";
    private static final Outcome PASSED = new Outcome.Passed();
    private static final Outcome VIOLATED = new Outcome.Violated(LOST_UPDATE);
    private static final Divergence AT_CRASH = new Divergence(1, "crash n1", "n1 is down", List.of());
    private static final Outcome UNSUPPORTED =
            new Outcome.Unsupported(new UncontrolledBehavior("n1 waited for a lock", "do not wait", new Throwable()));
    private static final Remark OBSOLETE = new Remark(Remark.Topic.OBSOLETE_COMMAND, "POST /old");

    @TempDir
    private Path directory;

    private static Schedule schedule(String recorded) {
        return new Schedule(Header.of("toy", 1, 1).withViolation(recorded), List.of(new Crash("n1")));
    }

    private final Set<String> accepted = new HashSet<>();

    private ReplayJudge judge(String recorded, String... waived) {
        ScheduleFile saved = ScheduleFile.of(directory.resolve("kept.schedule"), schedule(recorded));
        return new ReplayJudge(saved, new Waivers(List.of(waived)), accepted, false);
    }

    private static Replay.Result replay(Outcome outcome, Remark... remarks) {
        ExecutionRecord steps = new ExecutionRecord(List.of("n1"), List.of(), List.of());
        return new Replay.Result(outcome, List.of(), 0, steps, schedule(NOTHING), 0, new Caveats(Set.of(remarks)),
                List.of(), Replay.Nearby.NONE);
    }

    static Stream<Arguments> replaysWithTheirStatus() {
        return Stream.of(
                Arguments.of(replay(PASSED), Status.PASSED),
                Arguments.of(replay(VIOLATED), Status.FAILED),
                Arguments.of(replay(new Outcome.Diverged(AT_CRASH)), Status.DIVERGED),
                Arguments.of(replay(UNSUPPORTED), Status.UNSUPPORTED),
                Arguments.of(replay(PASSED, new Remark(Remark.Topic.UNDECIDED, "linearizable")), Status.INCONCLUSIVE),
                Arguments.of(replay(PASSED, OBSOLETE), Status.INCONCLUSIVE));
    }

    @ParameterizedTest
    @MethodSource("replaysWithTheirStatus")
    void bothQuestionsHaveTheSameAnswerIfNoViolationIsRecorded(Replay.Result replay, Status expected) {
        assertEquals(expected, judge(NOTHING).asReproduction(replay).status());
        assertEquals(expected, judge(NOTHING).asRegression(replay).status());
    }

    @ParameterizedTest
    @MethodSource("replaysWithTheirStatus")
    void aResultSurvivesItsFile(Replay.Result replay) {
        TestCase replayed = new TestCase("kept", Optional.empty(), 0, judge(NOTHING).asReproduction(replay));
        RunResult result = RunResult.ofCases(Shard.WHOLE, List.of(replayed), Optional.empty());

        assertEquals(result, ResultFile.decode(ResultFile.encode(result)));
    }

    @Test
    void onlyAReproductionNeedsTheRecordedViolation() {
        assertEquals(Status.FAILED, judge(LOST_UPDATE.signature()).asReproduction(replay(VIOLATED)).status());

        ReplayJudge ofAnotherBug = judge("one-leader");
        assertEquals(Status.NOT_REPRODUCED, ofAnotherBug.asReproduction(replay(VIOLATED)).status());
        assertEquals(Status.FAILED, ofAnotherBug.asRegression(replay(VIOLATED)).status());
        assertEquals(Status.NOT_REPRODUCED, ofAnotherBug.asReproduction(replay(PASSED)).status());
        assertEquals(Status.PASSED, ofAnotherBug.asRegression(replay(PASSED)).status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"atomicity PUT is half done", "atomicity PUT: trail has the extra row"})
    void aQuestionKeepsAReplayFromPassingUntilItsTopicOrItsDifferenceIsAccepted(String entry) {
        Finding question = new Finding(new Violation("atomicity", List.of(), "PUT", "it is half done"),
                Finding.Weight.QUESTION, "trail has the extra row", "PUT is half done");
        Replay.Result asks = new Replay.Result(
                PASSED, List.of(), 0, null, schedule(NOTHING), 0, new Caveats(Set.of()), List.of(question),
                Replay.Nearby.NONE);
        accepted.add("atomicity PUT: another difference");
        CaseResult open = judge("one-leader").asRegression(asks);
        assertEquals(Status.INCONCLUSIVE, open.status());
        assertTrue(open.lines().contains("  .accepts(\"atomicity PUT is half done\") // toy"), open.lines().toString());

        accepted.add(entry);
        assertEquals(Status.PASSED, judge("one-leader").asRegression(asks).status());
    }

    @Test
    void aKnownDefectFailsARegressionUntilItIsAcceptedAndThenMakesItStale() {
        KnownDefect defect = new KnownDefect("long-pause", "a node slept", "wake it", "clusters.md");
        Replay.Result atDefect = replay(new Outcome.Violated(LOST_UPDATE.causedBy(defect)));
        assertEquals(Status.FAILED, judge("one-leader").asRegression(atDefect).status());

        accepted.add(defect.signature());
        assertEquals(Status.INCONCLUSIVE, judge("one-leader").asRegression(atDefect).status());
    }

    @Test
    void aQuestionThatRefinesTheRecordedViolationCountsUntilItIsAccepted() {
        Violation recorded = new Violation("available", List.of("n1"), "node", "n1 does not serve");
        Violation refined = recorded.refinedBy("refuses with status 500");
        Replay.Result asks = replay(new Outcome.Violated(refined));
        assertEquals(Status.FAILED, judge(recorded.signature()).asReproduction(asks).status());
        assertEquals(Status.FAILED, judge(recorded.signature()).asRegression(asks).status());

        accepted.add(refined.signature());
        assertEquals(Status.PASSED, judge(recorded.signature()).asRegression(asks).status());
    }

    @Test
    void aStaleScheduleCanBeWaived() {
        ReplayJudge judge = judge(NOTHING, "replayed:kept.schedule");

        assertEquals(Status.SKIPPED, judge.asReproduction(replay(PASSED, OBSOLETE)).status());
        assertEquals(Status.SKIPPED, judge.asRegression(replay(PASSED, OBSOLETE)).status());
    }

    @Test
    void onlyTheScheduleOfABugIsStaleIfItLosesAFault() {
        Replay.Result lost = replay(new Outcome.Diverged(AT_CRASH));
        ReplayJudge judge = judge("one-leader");

        assertEquals(Optional.of(new Problem.Stale("the schedule is stale, because 'crash n1' can no longer happen:"
                + " n1 is down (" + judge.saved().location(1) + ")")), judge.asRegression(lost).problem());
        assertEquals(Status.DIVERGED, judge(NOTHING).asRegression(lost).status());
    }

    @Test
    void differentHashesDoNotHideAnUnsupportedAction() throws IOException {
        ReplayJudge judge = judge(LOST_UPDATE.signature());
        String hashes = SecondHashes.of(judge.saved().schedule(), replay(VIOLATED).record()) + "3s 00000000\n";
        Files.writeString(SecondHashes.beside(judge.saved().path()), hashes);

        assertEquals(Status.FAILED, judge.asReproduction(replay(VIOLATED)).status());
        assertEquals(Status.DIVERGED, judge.comparingHashes().asReproduction(replay(VIOLATED)).status());
        assertEquals(Status.UNSUPPORTED, judge.comparingHashes().asReproduction(replay(UNSUPPORTED)).status());
    }
}
