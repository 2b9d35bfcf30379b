package dev.heddle.runner.obligation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.world.call.CallPurpose;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CallSweptTest {
    private final FakeSearch search = new FakeSearch();

    /** Returns the obligation of the first call. */
    private Obligation swept() {
        return CallSwept.allOf(search.observed()).get(0);
    }

    @ParameterizedTest
    @EnumSource(names = {"PASSED", "WARNED", "FAILED"})
    void oneDecidedTrialIsEnough(TrialStatus decided) {
        search.call(Stage.REQUEST, "get", TrialStatus.NOT_TRIED, TrialStatus.UNDECIDED, decided);

        search.assertMet(swept());
    }

    @Test
    void aChangeNeedsTheLossOfItsRequestAndOfItsReply() {
        CallPurpose commit = new CallPurpose("commit", CallPurpose.Consequence.VISIBLE);
        search.call(Stage.REQUEST, commit, TrialStatus.NOT_TRIED, TrialStatus.PASSED);
        search.call(Stage.REQUEST, commit, TrialStatus.PASSED, TrialStatus.PASSED, TrialStatus.NOT_TRIED);

        search.assertMissing(swept(), "the time ran out before 'n* -> db: commit' was lost both before and after its"
                + " effect; increase the time limit");
        search.assertMet(CallSwept.allOf(search.observed()).get(1));
    }

    @Test
    void theTrialOfAnotherPlannerDoesNotStandInForAComparison() {
        search.call(Stage.REQUEST, "get", TrialStatus.NOT_TRIED);
        Claim.CallFails required = search.observed().ledger().cells().get(0).claim();
        Matrix.Row sameCall = new Matrix.Row(Stage.REQUEST, 7, required.row().site(), "");
        search.pass(new Claim.CallFails(sameCall, required.fault(), ""));
        assertEquals(Assessment.State.MISSING, swept().assess(search.observed()).state());
    }

    @Test
    void itIsMissingWhileATrialIsLeft() {
        search.call(Stage.REQUEST, "get", TrialStatus.UNDECIDED, TrialStatus.NOT_TRIED);

        search.assertMissing(
                swept(), "the time ran out before a fault was tried at 'n* -> db: get'; increase the time limit");
    }

    @Test
    void theTimeForAllCallsIsExtrapolated() {
        search.nanos = TimeUnit.SECONDS.toNanos(10);
        search.call(Stage.REQUEST, "get", TrialStatus.NOT_TRIED);
        search.call(Stage.REQUEST, "put", TrialStatus.PASSED);
        search.call(Stage.REQUEST, "delete", TrialStatus.NOT_TRIED);

        search.assertMissing(swept(), "the time ran out before a fault was tried at 'n* -> db: get'; increase the time"
                + " limit to about 31s (1 of 3 calls are done)");
    }

    @Test
    void trialsThatReachALimitRefuteIt() {
        search.call(Stage.REQUEST, "get", TrialStatus.NOT_REACHED, TrialStatus.UNDECIDED);

        search.assertRefuted(swept(), "each trial that made the call 'n* -> db: get' fail reached a limit or a known"
                + " defect before it was decided; look for endless retries, or make executions longer with runsFor");
    }

    @Test
    void aCallThatDoesNotComeAgainRefutesIt() {
        search.call(Stage.REQUEST, "get", TrialStatus.NOT_REACHED, TrialStatus.NO_EFFECT);

        search.assertRefuted(swept(), "the call 'n* -> db: get' did not happen again when a trial was to make it fail;"
                + " run 'heddle audit' to look for state that outlives an execution");
    }

    @Test
    void onlyACallOfARequestThatAFaultCanHitIsRequired() {
        search.call(Stage.POLL, "poll", TrialStatus.NOT_TRIED);
        search.call(Stage.REQUEST, "get", TrialStatus.NO_EFFECT, TrialStatus.EXCLUDED);
        search.call(Stage.REQUEST, "put", TrialStatus.NO_EFFECT, TrialStatus.NOT_TRIED);

        assertEquals(
                List.of("n* -> db: put"), CallSwept.allOf(search.observed()).stream().map(CallSwept::subject).toList());
    }
}
