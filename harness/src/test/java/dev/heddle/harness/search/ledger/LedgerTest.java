package dev.heddle.harness.search.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final Claim PAIR = new Claim.Overlapped("pay", "refund");

    private static Claim.CallFails cell(int position, String purpose, CallFault fault) {
        CallId call = new CallId(new CallId.Route("n*", "db", purpose), 1, "", List.of());
        CallSite site = new CallSite(call, CallPurpose.Consequence.NONE, "A.java:1", 0);
        return new Claim.CallFails(new Matrix.Row(Matrix.Stage.REQUEST, position, site, ""), fault, "");
    }

    @Test
    void theSumKeepsTheBestResultTheRequirementAndTheObstacleInAnyOrder() {
        List<Ledger> parts = new ArrayList<>(List.of(Ledger.of(PAIR, LedgerEntry.requiredIn(3)),
                Ledger.of(PAIR, LedgerEntry.of(TrialStatus.PASSED, "held")), Ledger.of(PAIR, TrialStatus.NOT_REACHED),
                Ledger.of(PAIR, LedgerEntry.obstructedBy("the ids differ"))));
        LedgerEntry expected =
                new LedgerEntry(TrialStatus.PASSED, "held", Optional.of(3L), Optional.of("the ids differ"));
        for (int turn = 0; turn < parts.size(); turn++) {
            Collections.rotate(parts, 1);
            assertEquals(Ledger.of(PAIR, expected), Ledger.sum(parts));
        }
    }

    @Test
    void claimsOfDifferentTypesWithOneSubjectStayApart() {
        Ledger ledger = Ledger.of(new Claim.Served("restart"), TrialStatus.PASSED)
                .plus(Ledger.of(new Claim.Restarted("POST /a"), LedgerEntry.requiredIn(0)));
        assertFalse(ledger.isDecided(new Claim.Restarted("POST /a")));
        assertEquals(List.of(new Claim.Restarted("POST /a")), ledger.required(Claim.class).toList());
    }

    @Test
    void plannersThatKnowTheSameCallShareItsRow() {
        Matrix matrix = Ledger.sum(List.of(Ledger.of(cell(7, "get", CallFault.SLOW), TrialStatus.WARNED),
                Ledger.of(cell(0, "get", CallFault.SLOW), TrialStatus.PASSED),
                Ledger.of(cell(0, "get", CallFault.STAYS_SLOW), TrialStatus.PASSED))).matrix();
        assertEquals("1 call, failing in 2 ways: 1 trial with a question, 1 passed", matrix.summary());
    }

    @Test
    void aTrialWhoseChecksAreToComeHasRunButIsNoResult() {
        Claim.CallFails claim = cell(0, "get", CallFault.SLOW);
        Ledger ledger = Ledger.of(claim, TrialStatus.UNCHECKED);
        assertTrue(ledger.entry(claim).hasRun());
        assertEquals(1, ledger.matrix().count(TrialStatus.NOT_TRIED));
    }
}
