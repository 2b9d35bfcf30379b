package dev.heddle.harness.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.log.Clause;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureSignatureTest {
    private static final Violation OVERDRAWN = overdrawn("%s has %s", "n1", "balance=-3, log=[a, b]");

    private static Violation overdrawn(String words, String node, String state) {
        return Violation.of("covered", List.of(node), Clause.of(words, node, state));
    }

    private static String cause(Violation violation, String step, String... events) {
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
                cause(other, "Withdraw", "at 1s pause n2 3s", "at 5s crash n3", "at 6s recover n3", "at 9s end"));
        assertEquals(cause(OVERDRAWN, "Withdraw"), cause(other, "Withdraw"));
    }

    @Test
    void theStepAndTheFaultsTellViolationsOfAPropertyApart() {
        assertNotEquals(cause(OVERDRAWN, "Withdraw"), cause(OVERDRAWN, "Transfer"));
        assertNotEquals(cause(OVERDRAWN, "Withdraw"), cause(OVERDRAWN, "Withdraw", "at 1s pause n1 50s"));
    }

    @Test
    void theMessageTellsExceptionsOfOneMethodApart() {
        assertNotEquals(cause(thrown("no such account 7"), "Pay"), cause(thrown("negative amount 7"), "Pay"));
        assertEquals(cause(thrown("no such account 7"), "Pay"),
                cause(thrown("no such account 12"), "Pay", "at 1s crash n2"));
    }

    @Test
    void faultsWithinADeliveryCountAndPlainDeliveriesDoNot() {
        String delivery = "deliver n2 -> n1 Pay #1";
        String start = "covered on n#, balance=#, log=#";
        assertEquals(start + " after crash, throw", cause(OVERDRAWN, "",
                "at 1s crash n1 during " + delivery + " after write 1", "at 2s throw n1 during " + delivery));
        assertEquals(start, cause(OVERDRAWN, "", "boot n1", delivery, "fire n1 Tick #1"));
    }

    @Test
    void theWordingOfAViolationDoesNotMatter() {
        Violation reworded = overdrawn("the state of %s is %s", "n1", "balance=-3, log=[a, b]");
        assertEquals(cause(OVERDRAWN, "Withdraw"), cause(reworded, "Withdraw"));
    }

    @Test
    void theDescriptionTellsViolationsWithoutEvidenceApart() {
        String lost = cause(Violation.of("paid", List.of(), "order 7 was lost"), "Pay");
        assertEquals(lost, cause(Violation.of("paid", List.of(), "order 12 was lost"), "Pay"));
        assertNotEquals(lost, cause(Violation.of("paid", List.of(), "order 7 was charged twice"), "Pay"));
    }

    @Test
    void aWrongReplyDiffersFromAMissingOne() {
        Violation missing = Violation.of("kept", List.of(), Clause.of("%s got no reply", "list"));
        Violation wrong = Violation.of("kept", List.of(), Clause.of("%s got %s", "list", "[]"));
        assertNotEquals(cause(missing, ""), cause(wrong, ""));
    }

    @Test
    void aSignatureIsOneLine() {
        assertEquals("no-uncaught-exception Oops@Bank.pay on two lines", cause(thrown("two\n  lines"), "Pay"));
    }
}
