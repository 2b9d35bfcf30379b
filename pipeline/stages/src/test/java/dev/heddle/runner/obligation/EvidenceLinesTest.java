package dev.heddle.runner.obligation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.command.RequestResults.Best;
import dev.heddle.harness.inject.command.RequestResults.RequestOutcome;
import dev.heddle.harness.invariant.Leniency;
import dev.heddle.harness.invariant.Remark.Topic;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.Matrix.Stage;
import dev.heddle.harness.search.ledger.TrialStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EvidenceLinesTest {
    private final FakeSearch search = new FakeSearch();

    /** Makes the search pass, with no evidence that is worth a line. */
    @BeforeEach
    void runABuiltInCheck() {
        search.checks.add(FakeSearch.builtInCheck("no-crash"));
        search.remark(Topic.CHECKED, "no-crash");
    }

    private List<String> ofPass() {
        assertEquals(List.of(), ofInconclusive());
        return new EvidenceLines(search.evidence()).ofPass();
    }

    private List<String> ofInconclusive() {
        return new EvidenceLines(search.evidence()).ofInconclusive();
    }

    private void startProcesses(String... names) {
        for (String name : names) {
            search.processes.add(name);
            search.remark(Topic.CAME_UP, name, "");
        }
    }

    private void sweep() {
        search.faults.add("crash");
        search.remark(Topic.FAULT, "crash");
        search.pass(new Claim.CallsListed());
    }

    private void compare(Claim claim) {
        search.trials.add(ScenarioFacts.TrialKind.LIST);
        search.pass(new Claim.SerialRuns());
        search.require(claim, 0);
        search.pass(claim);
    }

    @Test
    void withoutSubjectsThereIsNoLine() {
        assertEquals(List.of(), ofPass());
    }

    @Test
    void aPropertyWhoseFailureIsAcceptedHasNotHeld() {
        for (String id : List.of("durable", "unique")) {
            search.checks.add(FakeSearch.occasionalProperty(id));
            search.remark(Topic.CHECKED, id);
        }
        search.remark(Topic.VIOLATED, "unique");

        assertEquals(List.of("evidence: durable held; unique did not always hold"), ofPass());
    }

    @Test
    void eachTypeOfEvidenceHasAClause() {
        startProcesses("n1", "n2");
        search.clients.add("shopper");
        search.remark(Topic.SESSION_COMPLETED, "shopper", "");
        search.request("POST /orders", RequestOutcome.SUCCEEDED);
        search.checks.add(FakeSearch.occasionalProperty("durable"));
        search.remark(Topic.CHECKED, "durable");

        assertEquals(
                List.of("evidence: n1, n2 came up; shopper completed sessions; POST /orders succeeded; durable held"),
                ofPass());
    }

    @Test
    void aLongListIsShortened() {
        startProcesses("n1", "n2", "n3", "n4", "n5", "n6");

        assertEquals(List.of("evidence: n1, n2, n3, n4 and 2 more came up"), ofPass());
    }

    @Test
    void theRestartIsNotCountedAsAPair() {
        compare(new Claim.Overlapped("pay", "pay"));
        assertEquals(List.of("evidence: 1 pair of overlapping requests was compared with serial runs"), ofPass());

        compare(new Claim.Overlapped("pay", "refund"));
        assertEquals(List.of("evidence: 2 pairs of overlapping requests were compared with serial runs"), ofPass());

        compare(new Claim.Restarted("POST /a"));
        assertEquals(List.of("evidence: 2 pairs of overlapping requests and 1 restart were compared with serial runs"),
                ofPass());
    }

    @Test
    void lenienciesAreCountedByRule() {
        search.record(Ledger.ofLeniencies(List.of(Leniency.Rule.VARYING_FIELD.of("orders.token"),
                Leniency.Rule.REFUSAL.of("PUT /a"), Leniency.Rule.REFUSAL.of("PUT /b"))));

        assertEquals(List.of("lenient: 1 field masked for differing between equal serial runs: orders.token",
                "lenient: 2 refused requests left out of a serial order: PUT /a, PUT /b"), ofPass());
    }

    @Test
    void aRequestThatNoSurveyHasServedIsNamed() {
        search.pass(new Claim.Served("GET /health"));
        search.request("POST /refunds", RequestOutcome.SUCCEEDED);

        assertEquals(List.of("evidence: POST /refunds succeeded",
                "not swept: any calls of POST /refunds, which succeeded only in random executions"), ofPass());
    }

    @Test
    void aListedRequestThatOnlyTheSerialRunsHaveServedIsNamed() {
        search.pass(new Claim.CallsListed());
        search.pass(new Claim.Served("POST /orders"));
        search.pass(new Claim.ServedInOrder("POST /orders"));
        search.pass(new Claim.ServedInOrder("POST /refunds"));
        assertEquals(List.of("not swept: second faults, lasting slowness and files for POST /refunds, which the sweep"
                + " did not get to succeed at one request a second"), ofPass());
    }

    @Test
    void aWaivedObligationIsNoEvidence() {
        startProcesses("n1");
        search.processes.add("n2");
        search.waivers = new Waivers(List.of("started"));

        assertEquals(List.of("evidence: n1 came up", "waived: started:n2"), ofPass());
    }

    @Test
    void waivedCallsAreCountedAndGoByTheirType() {
        sweep();
        search.call(Stage.REQUEST, "get", TrialStatus.PASSED);
        search.call(Stage.REQUEST, "put", TrialStatus.NOT_TRIED);
        search.call(Stage.REQUEST, "delete", TrialStatus.NOT_TRIED);
        search.waivers = new Waivers(List.of("swept"));

        assertEquals(List.of("evidence: 1 of 3 calls from requests got a fault",
                "waived: swept (setting executions or trials also waives the planned trials)"), ofPass());
    }

    @Test
    void aLaterShardNamesWhatItLeavesToTheOthers() {
        search.request("POST /orders", RequestOutcome.SENT);
        search.beShard(2, 2);

        assertEquals(List.of("left to the other shards, which 'merge' checks: served:POST /orders"), ofPass());
    }

    @Test
    void onlyThreeReasonsOfATypeAreShownButAllAreWaived() {
        List.of("A", "B", "C", "D", "E").forEach(kind -> search.request(kind, RequestOutcome.SENT));
        search.faults.add("crash");
        search.pass(new Claim.CallsListed());

        List<String> lines = ofInconclusive();
        assertEquals(6, lines.size(), lines::toString);
        assertTrue(lines.get(2).startsWith("the request 'C' never succeeded"), lines::toString);
        assertEquals("and 2 more of the type 'served'", lines.get(3));
        assertTrue(lines.get(4).startsWith("no fault took effect"), lines::toString);
        assertEquals(Waivers.advice(List.of("served:A", "served:B", "served:C", "served:D", "served:E", "fault-acted")),
                lines.get(5));
    }

    @Test
    void refusedRequestsComeFirstWithTheirReplies() {
        List.of("A", "B", "C").forEach(kind -> search.request(kind, RequestOutcome.SENT));
        search.request("W", new Best(RequestOutcome.REJECTED, "403 no token"));
        assertTrue(ofInconclusive().get(0).startsWith("the request 'W' never succeeded: it got 403 no token"));

        List.of("X", "Y", "Z").forEach(kind -> search.request(kind, new Best(RequestOutcome.REJECTED, "403 no token")));
        assertEquals("the application refused 4 of 7 kinds of request: W, X, Y, Z got 403 no token; correct the"
                + " requests, so that they are checked", ofInconclusive().get(0));
    }

    @Test
    void theRefusedRequestsOfAListCanBeNamedBesideAFailure() {
        search.request("W", new Best(RequestOutcome.REJECTED, "403 no token"));
        assertEquals(Optional.empty(), search.evidence().refusedInList());

        search.trials.add(ScenarioFacts.TrialKind.LIST);
        assertTrue(search.evidence().refusedInList().orElseThrow().contains("W got 403 no token"));
    }

    @Test
    void aRefutedCallIsWaivedByNameAndOneThatLacksTimeByType() {
        sweep();
        search.call(Stage.REQUEST, "get", TrialStatus.UNDECIDED);
        search.call(Stage.REQUEST, "put", TrialStatus.NOT_TRIED);

        assertEquals(Waivers.advice(List.of("swept:n* -> db: get", "swept")), ofInconclusive().get(2));
    }

    @Test
    void aFailedPreconditionGetsNoAdviceToWaiveIt() {
        search.request("POST /orders", RequestOutcome.SENT);
        search.completeness = new SearchEvidence.Completeness(1, 1, Optional.of("shard 2 is missing"));

        assertEquals(List.of("shard 2 is missing"), ofInconclusive());
    }
}
