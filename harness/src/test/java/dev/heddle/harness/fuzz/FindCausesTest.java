package dev.heddle.harness.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FindCausesTest {
    private static final Violation OVERDRAWN = Violation.of("covered", List.of("n1"), "n1 has balance=-3, log=[a, b]");

    private static String cause(Violation violation, String step, String... events) {
        return FindCauses.of(violation, step, new Schedule(
                Header.of("bank", 3, 1), Stream.of(events).map(Faults.VOCABULARY::parse).toList()));
    }

    private static Violation thrown(String message) {
        return new Violation("no-uncaught-exception", List.of("n1"), "Oops@Bank.pay", "n1 threw Oops: " + message);
    }

    @Test
    void valuesAndNodesDoNotMatter() {
        Violation other = Violation.of("covered", List.of("n2"), "n2 has balance=-70, log=[[c], d]");
        assertEquals("covered: n# has balance=#, log=#; on Withdraw; after crash, pause",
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
        String start = "covered: n# has balance=#, log=#; ";
        assertEquals(start + "after crash, throw", cause(OVERDRAWN, "",
                "at 1s crash n1 during " + delivery + " after write 1", "at 2s throw n1 during " + delivery));
        assertEquals(start + "without faults", cause(OVERDRAWN, "", "boot n1", delivery, "fire n1 Tick #1"));
    }
}
