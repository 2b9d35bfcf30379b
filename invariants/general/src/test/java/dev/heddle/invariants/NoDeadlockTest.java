package dev.heddle.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Deadlock;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Clause;
import java.util.List;
import org.junit.jupiter.api.Test;

class NoDeadlockTest {
    private final FakeCluster cluster = new FakeCluster(2);
    private final Monitor monitor = BuiltInInvariant.NO_DEADLOCK.newMonitor();

    @Test
    void holdsUntilAStepCompletesADeadlock() {
        assertNull(monitor.afterStep(cluster, 0));
        cluster.deadlock = new Deadlock(List.of("n2", "n2"), "cycle", Clause.of("a waits for b, and b waits for a"));
        Violation violation = monitor.afterStep(cluster, 1);
        assertEquals("no-deadlock violated by n2: a waits for b, and b waits for a", violation.headline());
        assertEquals("no-deadlock cycle", violation.signature());
    }

    @Test
    void isCheckedInEverySystem() {
        assertTrue(GeneralInvariants.all().contains(BuiltInInvariant.NO_DEADLOCK));
    }
}
