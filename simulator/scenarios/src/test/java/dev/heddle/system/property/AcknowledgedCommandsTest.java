package dev.heddle.system.property;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.Client;
import dev.heddle.api.Property;
import dev.heddle.api.ReadBack;
import dev.heddle.api.Scenario;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Query;
import dev.heddle.system.ScriptedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AcknowledgedCommandsTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final ScriptedCluster cluster = new ScriptedCluster(Scenario.processes(2, () -> {})
            .clientsSend(random -> "put " + random.number())
            .check(Property.staysAvailable(LIMIT),
                    Property.acknowledgedCommandsSurvive(LIMIT, AcknowledgedCommandsTest::readBack)));
    private final Monitor monitor = cluster.monitor("acknowledged-commands-survive");

    private static ReadBack readBack(Object command, Object reply, Client client) {
        if (!reply.equals("stored")) {
            return null;
        }
        return new ReadBack(command.toString().replace("put", "get"), "present"::equals);
    }

    private List<String> queriesOf(Monitor asking) {
        return asking.queries(cluster).stream().map(Query::text).distinct().toList();
    }

    private ClientEvent query() {
        return cluster.send(monitor.queries(cluster).get(0));
    }

    @Test
    void onlyAcknowledgedCommandsAreReadBack() {
        cluster.reply(cluster.send(0, "put 1"), "stored");
        cluster.reply(cluster.send(0, "put 2"), "full");
        cluster.send(0, "put 3");
        assertEquals(List.of("get 1"), queriesOf(monitor));
    }

    @Test
    void aQueryGoesFirstToTheNodeThatAcknowledged() {
        cluster.reply(cluster.send(1, "put 1"), "stored");
        assertEquals(List.of("n2", "n1"), monitor.queries(cluster).get(0).nodes());
    }

    @Test
    void aLostWriteIsReportedWithBothReplies() {
        cluster.reply(cluster.send(0, "put 1"), "stored");
        cluster.reply(query(), "absent");
        assertEquals("c1 sent put 1 and got stored, but after recovery get 1 got absent from n1",
                monitor.atEnd(cluster, true).detail());
    }

    @Test
    void aLaterAttemptMayStillConfirmTheWrite() {
        cluster.reply(cluster.send(0, "put 1"), "stored");
        cluster.reply(query(), "absent");
        assertTrue(monitor.awaits(cluster));
        assertFalse(monitor.judged());

        cluster.reply(query(), "present");
        assertNull(monitor.atEnd(cluster, true));
        assertTrue(monitor.judged());
    }

    @Test
    void aReadOfTheWorkloadConfirmsNothing() {
        cluster.reply(cluster.send(0, "put 1"), "stored");
        cluster.reply(cluster.send(0, "get 1"), "present");
        assertEquals(List.of("get 1"), queriesOf(monitor));
    }

    @Test
    void eachRoundReadsEverythingBackAgain() {
        cluster.reply(cluster.send(0, "put 1"), "stored");
        cluster.reply(query(), "present");
        monitor.nextRound(cluster);
        assertNull(monitor.atEnd(cluster, true), "no query has been sent in this round");

        query();
        assertTrue(monitor.atEnd(cluster, true).detail().endsWith("get 1 got no reply"));
    }

    /** A retried write would make a lost one look as if it had survived. */
    @Test
    void availabilityRetriesNoCommandUntilAllAreReadBack() {
        Monitor availability = cluster.monitor("available");
        cluster.reply(cluster.send(0, "put 1"), "stored");
        assertEquals(List.of("get 1"), queriesOf(availability));

        cluster.reply(cluster.send(0, "get 1"), "present");
        assertEquals(List.of("put 1"), queriesOf(availability));
    }
}
