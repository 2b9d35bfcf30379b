package dev.heddle.system.property;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.Scenario;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.ScriptedCluster;
import dev.heddle.system.command.SessionEnd;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientAssertionsTest {
    private static final int ANN = 1;
    private static final int BOB = 2;
    private static final SessionEnd COMPLETED = new SessionEnd(new Reply("ok"), null, null);

    private final ScriptedCluster cluster =
            new ScriptedCluster(Scenario.processes(1, () -> {}).client("ann", s -> {}).client("bob", s -> {}));
    private final Monitor monitor = cluster.monitor(SessionEnd.INVARIANT);

    private ClientEvent start(int client) {
        ClientEvent session = cluster.begin("c1", client, "session-seed 1", ClientEvent.Role.SESSION);
        assertNull(monitor.afterStep(cluster, client));
        return session;
    }

    private Violation end(ClientEvent session, SessionEnd end) {
        cluster.receive(session, end.reply("done"));
        return monitor.afterStep(cluster, session.node());
    }

    private List<String> unfinishedClients() {
        assertNull(monitor.atEnd(cluster, false));
        return cluster.remarks.stream().filter(remark -> remark.topic() == Remark.Topic.UNFINISHED)
                .map(Remark::subject).toList();
    }

    @Test
    void aFailedAssertionIsTheViolation() {
        Violation failed = Violation.of(SessionEnd.INVARIANT, List.of("ann"), "expected 1");
        assertSame(failed, end(start(ANN), new SessionEnd(null, new AssertionError(), failed)));
    }

    @Test
    void aSessionThatAFaultHasEndedChecksNothing() {
        assertNull(end(start(ANN), new SessionEnd(null, new IOException(), null)));
        assertFalse(monitor.judged());

        assertNull(end(start(ANN), COMPLETED));
        assertTrue(monitor.judged());
    }

    @Test
    void aClientIsReportedIfFewerThanHalfOfItsSessionsFinish() {
        end(start(ANN), COMPLETED);
        start(ANN);
        end(start(BOB), COMPLETED);
        start(BOB);
        start(BOB);
        assertEquals(List.of("bob"), unfinishedClients());
    }

    @Test
    void aPauseExcusesOnlyTheSessionsWhoseTimeItHasTaken() {
        start(ANN);
        cluster.advance(Duration.ofSeconds(30));
        start(BOB);
        cluster.pause(Duration.ofSeconds(5));
        cluster.advance(Duration.ofSeconds(1));
        assertEquals(List.of("ann"), unfinishedClients());
    }

    @Test
    void theSessionsOfARecoveryPhaseCountNeitherWay() {
        start(ANN);
        cluster.beginRecoveryPhase();
        end(start(ANN), COMPLETED);
        start(BOB);
        assertEquals(List.of("ann"), unfinishedClients());
    }
}
