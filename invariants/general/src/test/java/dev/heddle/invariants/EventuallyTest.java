package dev.heddle.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Query;
import dev.heddle.harness.invariant.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Properties that must hold only in the end; the cluster's nodes show no view unless a test sets one. */
class EventuallyTest {
    private static final Violation DOWN = Violation.of("stays-up", List.of("n2"), "n2 is down");
    private static final NodeView UP = field -> {};

    private final FakeCluster cluster = new FakeCluster(2);
    private final Monitor monitor =
            GeneralInvariants.eventually("stays-up", c -> c.view(1) == null ? DOWN : null).newMonitor();

    @Test
    void isJudgedAtTheEndOfAFairRunOnly() {
        assertNull(monitor.afterStep(cluster, 1));
        assertTrue(monitor.awaits(cluster));
        assertNull(monitor.atEnd(cluster, false));
        assertFalse(monitor.judged());
        assertEquals(DOWN, monitor.atEnd(cluster, true));
        assertTrue(monitor.judged());
    }

    @Test
    void isNotJudgedIfANodeWasStartedAfterTheFirstCommand() {
        cluster.startedBeforeCommands = false;
        assertFalse(monitor.awaits(cluster));
        assertNull(monitor.atEnd(cluster, true));
        assertFalse(monitor.judged());
    }

    @Test
    void isNotRequiredIfALinkIsSevered() {
        cluster.cut.add("n1 -> n2");
        assertFalse(monitor.awaits(cluster));
        assertNull(monitor.atEnd(cluster, true));
    }

    @Test
    void isSettledAsSoonAsThePropertyHolds() {
        cluster.views[1] = UP;
        assertFalse(monitor.awaits(cluster));
        assertNull(monitor.atEnd(cluster, true));
    }

    @Test
    void aMonitorCanSendQueriesAndReportThatItCheckedNothing() {
        List<Query> queries = List.of(new Query("c1", List.of("n1"), "get"));
        Monitor own = GeneralInvariants.eventually("readable", () -> new RecoveryPhaseMonitor() {
            @Override
            public Violation unmet(Cluster nodes) {
                return null;
            }

            @Override
            public List<Query> queries(Cluster nodes) {
                return queries;
            }

            @Override
            public boolean judged() {
                return false;
            }
        }).newMonitor();
        assertEquals(queries, own.queries(cluster));
        assertNull(own.atEnd(cluster, true));
        assertFalse(own.judged());
    }
}
