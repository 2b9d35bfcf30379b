package dev.heddle.extensions.trials.plan.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.extensions.trials.plan.sweep.FaultTrial.PlannedFault;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.inject.fault.SlowPeer;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.Matrix;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.search.strategy.SweepLimits;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Prerequisite;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SweepPlannerTest {
    private RequestSequence requests = new RequestSequence(0, Map.of(), 1);
    private final Baseline baseline = new Baseline();

    private static PlannedFault fault(Stage stage, String purpose, CallFault fault, String move) {
        CallPurpose.Consequence consequence =
                purpose.equals("commit") ? CallPurpose.Consequence.VISIBLE : CallPurpose.Consequence.NONE;
        CallId call = new CallId(new CallId.Route("n*", "db", purpose), 1, "pay", List.of());
        Matrix.Row row = new Matrix.Row(stage, 0, new CallSite(call, consequence, "", 0), "");
        return new PlannedFault(
                row, fault, fault.injectionNamed(move).orElseThrow(), true, 1, new Call.Parties("n1", "db", null));
    }

    private FaultTrial trial(PlannedFault... faults) {
        return new FaultTrial(requests, 1, List.of(faults));
    }

    /** Adds a call that can be lost, or followed by a crash. */
    private void survey(Stage stage, String purpose) {
        baseline.trials.add(trial(fault(stage, purpose, CallFault.CRASH_AFTER, "crash")));
        baseline.trials.add(trial(fault(stage, purpose, CallFault.LOST_BEFORE, "fail-call")));
    }

    private SweepPlanner planner(SweepLimits limits) {
        return new SweepPlanner(baseline, limits, true);
    }

    private static List<SweepTrial> trialsIn(Planner planner, long batch) {
        return planner.batch(batch).stream().flatMap(some -> some.trials().stream()).map(SweepTrial.class::cast)
                .toList();
    }

    private static List<String> namesIn(Planner planner, long batch) {
        return trialsIn(planner, batch).stream().map(SweepPlannerTest::nameOf).toList();
    }

    private static String nameOf(SweepTrial trial) {
        PlannedFault last = trial.plan().last();
        return last.fault().words() + " " + last.row().site().id().route().purpose();
    }

    @Test
    void oneFaultAtEachCallOfARequestComesFirstAndIsRequired() {
        survey(Stage.STARTUP, "login");
        survey(Stage.REQUEST, "get");
        survey(Stage.REQUEST, "put");
        SweepPlanner planner = planner(SweepLimits.ofTrials(2, 100));

        assertEquals(List.of("lost before get", "lost before put"), namesIn(planner, 0));
        assertEquals(List.of("crash after get", "crash after put"), namesIn(planner, 1));
        assertEquals(List.of("lost before login", "crash after login"), namesIn(planner, 2));
        assertEquals(List.of(Priority.REQUIRED, Priority.OPTIONAL), List.of(planner.priority(0), planner.priority(1)));
        assertEquals(2, planner.requiredTrials().required(Claim.CallFails.class).count());
    }

    @Test
    void aChangeMustBeLostBothBeforeAndAfterItsEffect() {
        for (String purpose : List.of("get", "commit")) {
            survey(Stage.REQUEST, purpose);
            baseline.trials.add(trial(fault(Stage.REQUEST, purpose, CallFault.LOST_AFTER, "fail-call")));
        }
        SweepPlanner planner = planner(SweepLimits.ofTrials(3, 100));

        assertEquals(List.of("lost before commit", "lost after commit", "lost before get"), namesIn(planner, 0));
        assertEquals(3, planner.requiredTrials().required(Claim.CallFails.class).count());
        assertEquals(Optional.empty(), planner.substituteFor(trialsIn(planner, 0).get(1)));
    }

    @Test
    void aListGetsWhatItsComparisonsLackFirstAndOnlyItsFileWritesAreRequired() {
        requests = RequestSequence.LIST;
        survey(Stage.REQUEST, "get");
        baseline.trials.add(trial(fault(Stage.REQUEST, "get", CallFault.STAYS_SLOW, SlowPeer.NAME)));
        Matrix.Row file = fault(Stage.REQUEST, "write", CallFault.CRASH_AFTER, "crash").row();
        Call.Parties writer =
                new Call.Parties("n1", null, new Call.DiskWrite(Optional.empty(), Optional.empty(), 1, false));
        CallFault.Injection atStep =
                new CallFault.Injection("crash-point", CallFault.Moment.STEP, call -> true, aim -> null);
        baseline.trials.add(trial(new PlannedFault(file, CallFault.CRASH_AFTER, atStep, false, 1, writer)));

        SweepPlanner planner = planner(SweepLimits.ofTrials(9, 100));

        assertEquals(List.of("crash after write", "stays slow get", "lost before get", "crash after get"),
                namesIn(planner, 0));
        assertEquals(List.of(file), planner.requiredTrials().matrix().rows());
    }

    @Test
    void theCallsOfAListedRequestThatIsRefusedAreRequired() {
        requests = RequestSequence.LIST;
        survey(Stage.REQUEST, "get");
        assertEquals(Ledger.EMPTY, planner(SweepLimits.ofTrials(9, 100)).requiredTrials());

        baseline.refusedKinds.add("pay");
        assertEquals(1, planner(SweepLimits.ofTrials(9, 100)).requiredTrials().cells().size());
    }

    @Test
    void cheapTrialsOvertakeTheCostlyOnesThatDoNotFit() {
        survey(Stage.POLL, "get");
        survey(Stage.POLL, "put");
        SweepPlanner planner = planner(SweepLimits.defaultFor(Limits.DEFAULT, 100));
        assertEquals(4, namesIn(planner, 0).size());

        List.of("a", "b", "c").forEach(purpose -> survey(Stage.POLL, purpose));
        assertEquals(List.of("crash after c"), namesIn(planner(SweepLimits.defaultFor(Limits.DEFAULT, 100)), 1));
    }

    @Test
    void onlyARequiredTrialHasSubstitutesUntilItsCallHasNoFaultLeft() {
        survey(Stage.REQUEST, "get");
        SweepPlanner planner = planner(SweepLimits.ofTrials(9, 100));
        List<SweepTrial> trials = trialsIn(planner, 0);

        SweepTrial substitute = planner.substituteFor(trials.get(0)).orElseThrow();

        assertEquals("crash after get", nameOf(substitute));
        assertEquals(Optional.empty(), planner.substituteFor(substitute));
        assertEquals(Optional.empty(), planner.substituteFor(trials.get(1)));
    }

    @Test
    void secondFaultsArePlannedOnceAndInTheOrderOfTheirBatches() {
        survey(Stage.REQUEST, "get");
        SweepPlanner planner = planner(SweepLimits.ofTrials(1, 100));
        PlannedFault first = baseline.trials.get(0).last();
        FaultTrial atRetry = trial(first, fault(Stage.RETRY, "get", CallFault.LOST_BEFORE, "fail-call"));
        FaultTrial atRestart = trial(first, fault(Stage.RESTART, "login", CallFault.LOST_BEFORE, "fail-call"));

        planner.addSecondFaults(1, List.of(atRestart, atRetry));
        assertEquals(Optional.of(new Prerequisite.OwnBatch(0)), planner.prerequisite(2));
        planner.addSecondFaults(0, List.of(atRetry));

        assertEquals(List.of("lost before get"), namesIn(planner, 2));
        assertEquals(List.of("lost before login"), namesIn(planner, 3));
        assertEquals(Optional.empty(), planner.prerequisite(4));
        assertEquals(Optional.empty(), planner.batch(4));
    }
}
