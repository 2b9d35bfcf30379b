package dev.heddle.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Evidence;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which commands must be answered by the recovery phase of an execution. */
class NoProgressTest {
    private final FakeCluster cluster = new FakeCluster(2);
    private final Monitor monitor = GeneralInvariants.noProgress(answer -> answer.equals("ok")).newMonitor();

    private void asked(int operation, String client) {
        cluster.clients.add(new ClientEvent.Invoked(operation, client, 1, "put " + operation));
    }

    private void told(int operation, String client, String answer) {
        cluster.clients.add(new ClientEvent.Replied(operation, client, 1, answer));
    }

    private void recovered() {
        assertFalse(monitor.awaits(cluster));
        assertNull(monitor.atEnd(cluster, true));
    }

    private void assertUnmet(List<String> nodes, String detail) {
        assertNull(monitor.afterStep(cluster, 0));
        assertTrue(monitor.awaits(cluster));
        assertNull(monitor.atEnd(cluster, false));
        assertEquals(Violation.of("no-progress", nodes, detail), monitor.atEnd(cluster, true).with(Evidence.NONE));
    }

    @Test
    void holdsIfNoCommandWasSent() {
        recovered();
    }

    @Test
    void withoutFaultsEveryCommandIsAnswered() {
        asked(0, "c1");
        asked(1, "c2");
        told(0, "c1", "ok");
        told(1, "c2", "wait");
        assertUnmet(List.of("n2"),
                "c2 sent put 1 to n2 and did not get the expected reply, although no fault was injected");
        assertEquals(1, monitor.atEnd(cluster, true).evidence().operation());
        told(1, "c2", "ok");
        recovered();
    }

    @Test
    void onlyACommandThatAFaultHitMayGoUnanswered() {
        asked(0, "c1");
        cluster.faultFree = false;
        cluster.excusedOperation = 0;
        recovered();
        asked(1, "c1");
        assertUnmet(List.of("n2"),
                "c1 sent put 1 to n2 and did not get the expected reply, although no fault prevented a reply");
    }

    @Test
    void commandsMayGoUnansweredIfALinkIsSevered() {
        asked(0, "c0");
        cluster.cut.add("n2 -> n1");
        recovered();
    }

    @Test
    void someProbeIsAnsweredWhateverHappenedBefore() {
        cluster.faultFree = false;
        asked(0, "c1");
        asked(1, "c0");
        asked(2, "c0");
        told(1, "c0", "no leader");
        told(0, "c1", "ok");
        assertUnmet(List.of(), "after faults stopped, no node sent the expected reply to put 2");
        told(2, "c0", "ok");
        recovered();
    }

    @Test
    void eachRoundNeedsAnAnswerToItsOwnProbes() {
        asked(0, "c0");
        asked(1, "c0");
        told(0, "c0", "ok");
        recovered();
        monitor.nextRound(cluster);
        asked(2, "c0");
        told(1, "c0", "ok");
        assertUnmet(List.of(), "after faults stopped, no node sent the expected reply to put 2");
        told(2, "c0", "ok");
        recovered();
    }
}
