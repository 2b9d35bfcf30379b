package dev.heddle.harness.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.text.Clause;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureSignatureTest {
    private static final Violation OVERDRAWN = overdrawn("%s has %s", "n1", "balance=-3, log=[a, b]");

    private static Violation overdrawn(String words, String node, String state) {
        return Violation.of("covered", List.of(node), Clause.of(words, node, state));
    }

    private static String signature(Violation violation, String step, String... events) {
        return FailureSignature.of(violation, step, new Schedule(
                Header.of("bank", 3, 1), Stream.of(events).map(Faults.VOCABULARY::parse).toList())).toString();
    }

    private static Violation thrown(String message) {
        return new Violation("no-uncaught-exception", List.of("n1"), "Oops@Bank.pay", "n1 threw Oops: " + message)
                .showing(message);
    }

    @Test
    void valuesAndNodesDoNotMatter() {
        Violation other = overdrawn("%s has %s", "n2", "balance=-70, log=[[c], d]");
        assertEquals("covered at Withdraw on n#, balance=#, log=# after crash, pause",
                signature(other, "Withdraw", "at 1s pause n2 3s", "at 5s crash n3", "at 6s recover n3", "at 9s end"));
        assertEquals(signature(OVERDRAWN, "Withdraw"), signature(other, "Withdraw"));
    }

    @Test
    void theStepAndTheFaultsTellViolationsOfAPropertyApart() {
        assertNotEquals(signature(OVERDRAWN, "Withdraw"), signature(OVERDRAWN, "Transfer"));
        assertNotEquals(signature(OVERDRAWN, "Withdraw"), signature(OVERDRAWN, "Withdraw", "at 1s pause n1 50s"));
    }

    @Test
    void theMessageTellsExceptionsOfOneMethodApart() {
        assertNotEquals(signature(thrown("no such account 7"), "Pay"), signature(thrown("negative amount 7"), "Pay"));
        assertEquals(signature(thrown("no such account 7"), "Pay"),
                signature(thrown("no such account 12"), "Pay", "at 1s crash n2"));
    }

    @Test
    void faultsWithinADeliveryCountAndPlainDeliveriesDoNot() {
        String delivery = "deliver n2 -> n1 Pay #1";
        String start = "covered on n#, balance=#, log=#";
        assertEquals(start + " after crash, throw", signature(OVERDRAWN, "",
                "at 1s crash n1 during " + delivery + " after write 1", "at 2s throw n1 during " + delivery));
        assertEquals(start, signature(OVERDRAWN, "", "boot n1", delivery, "fire n1 Tick #1"));
    }

    @Test
    void theWordingOfAViolationDoesNotMatter() {
        Violation reworded = overdrawn("the state of %s is %s", "n1", "balance=-3, log=[a, b]");
        assertEquals(signature(OVERDRAWN, "Withdraw"), signature(reworded, "Withdraw"));
    }

    @Test
    void theWordingDoesNotMatterWithoutEvidence() {
        assertEquals(signature(Violation.of("paid", List.of(), "the property does not hold"), "Pay"),
                signature(Violation.of("paid", List.of(), "the property is false"), "Pay"));
    }

    @Test
    void identifiersTellViolationsApart() {
        Violation unpaid = Violation.of("paid", List.of(), "the property does not hold");
        String lost = signature(unpaid.identifiedBy(List.of("order 7 was lost")), "Pay");
        assertEquals(lost, signature(unpaid.identifiedBy(List.of("order 12 was lost")), "Pay"));
        assertNotEquals(lost, signature(unpaid.identifiedBy(List.of("order 7 was charged twice")), "Pay"));
    }

    @Test
    void aWrongReplyDiffersFromAMissingOne() {
        Violation missing = Violation.of("kept", List.of(), Clause.of("%s got no reply", "list"));
        Violation wrong = Violation.of("kept", List.of(), Clause.of("%s got %s", "list", "[]"));
        assertNotEquals(signature(missing, ""), signature(wrong, ""));
    }

    @Test
    void aSignatureIsOneLine() {
        assertEquals("no-uncaught-exception Oops@Bank.pay on two lines", signature(thrown("two\n  lines"), "Pay"));
    }

    @Test
    void theCallMattersButNotItsReplicaOrItsTime() {
        String second = signature(OVERDRAWN, "", "at 1s fail-call n1 -> db update wallets #2 for POST /pay");

        assertEquals(second, signature(OVERDRAWN, "", "at 2s fail-call n2 -> db update wallets #2 for POST /pay"));
        assertNotEquals(second, signature(OVERDRAWN, "", "at 1s fail-call n1 -> db update wallets #1 for POST /pay"));
    }

    @Test
    void theWayInWhichACallFailsDoesNotMatter() {
        assertEquals(signature(OVERDRAWN, "", "at 1s fail-call n1 -> db commit #1"),
                signature(OVERDRAWN, "", "at 1s cut-off-reply db -> n1 3 bytes on reply to n1 -> db commit #1"));
    }
}
