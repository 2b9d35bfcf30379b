package dev.heddle.system.property;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.States;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.system.ScriptedCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Tests the properties that look for actors and replies, and when those count as checked. */
class SubjectsTest {
    private static final String ID = "sound";

    private final ProcessScenario scenario = Scenario.processes(2, () -> {}).clientsSend(random -> "go");
    private ScriptedCluster cluster;
    private Monitor monitor;

    record Account(int cents) {}

    record Overdrawn() {}

    private record WithActors(List<Object> objects) implements ProcessView {
        @Override
        public void fields(BiConsumer<String, Object> field) {}
    }

    private void watch(Scenario withProperty) {
        cluster = new ScriptedCluster(withProperty);
        monitor = cluster.monitor(ID);
    }

    private Violation stepWith(int node, Object... actors) {
        cluster.show(node, new WithActors(List.of(actors)));
        return monitor.afterStep(cluster, node);
    }

    private Violation stepWithReply(Object reply) {
        cluster.reply(cluster.send(0, "go"), reply);
        return monitor.afterStep(cluster, 0);
    }

    private static boolean noneIsNegative(States states) {
        return states.all(Account.class).stream().allMatch(account -> account.cents() >= 0);
    }

    @Test
    void aPropertyOfAllActorsIsCheckedOnlyOnceOneExists() {
        watch(scenario.always(ID, SubjectsTest::noneIsNegative));
        assertNull(stepWith(0, "no account"));
        assertFalse(monitor.judged());

        assertNull(stepWith(0, new Account(5)));
        assertNull(stepWith(0));
        assertTrue(monitor.judged());
        assertEquals(List.of(Remark.Topic.SOUGHT, Remark.Topic.SEEN),
                cluster.remarks.stream().map(Remark::topic).toList());
    }

    @Test
    void aViolationShowsTheActorsOfAllNodes() {
        watch(scenario.always(ID, SubjectsTest::noneIsNegative));
        assertNull(stepWith(0, new Account(5)));
        assertEquals("Account on n1 has cents=5; Account on n2 has cents=-1", stepWith(1, new Account(-1)).detail());
    }

    @Test
    void anAssertionOfAbsenceIsChecked() {
        watch(scenario.always(ID, states -> states.all(Overdrawn.class).isEmpty()));
        assertNull(stepWith(0));
        assertTrue(monitor.judged());
    }

    @Test
    void anEmptinessTestThatOnlyGuardsACheckIsNot() {
        watch(scenario.always(ID, states -> {
            List<Account> accounts = states.all(Account.class);
            return accounts.isEmpty() || accounts.get(0).cents() >= 0;
        }));
        assertNull(stepWith(0));
        assertFalse(monitor.judged());
    }

    @Test
    void theAbsenceOfAReplyCountsOnlyOnceAnotherHasArrived() {
        watch(scenario.always(ID, states -> states.replies(Overdrawn.class).isEmpty()));
        assertNull(stepWith(0));
        assertFalse(monitor.judged());

        assertNull(stepWithReply("ok"));
        assertTrue(monitor.judged());
        assertNotNull(stepWithReply(new Overdrawn()));
    }

    @Test
    void aViolationShowsOnlyTheLatestReplies() {
        watch(scenario.always(ID, states -> states.replies(Integer.class).size() < 5));
        for (int reply = 1; reply < 5; reply++) {
            assertNull(stepWithReply(reply));
        }
        assertEquals("clients received … [3, 4, 5]", stepWithReply(5).detail());
    }

    @Test
    void aSituationIsNeverViolatedAndStaysReached() {
        watch(scenario.sometimes(ID, states -> states.all(Account.class).size() == 2));
        assertNull(stepWith(0, new Account(1)));
        assertFalse(monitor.judged());

        assertNull(stepWith(1, new Account(2)));
        assertNull(stepWith(1));
        assertTrue(monitor.judged());
    }

    @Test
    void anEventualPropertyIsViolatedOnlyAfterARecoveryPhase() {
        watch(scenario.eventually(ID, Duration.ofSeconds(1), SubjectsTest::noneIsNegative));
        assertNull(stepWith(0, new Account(-1)));
        assertTrue(monitor.awaits(cluster));
        assertNull(monitor.atEnd(cluster, false));
        assertNotNull(monitor.atEnd(cluster, true));
    }

    @Test
    void aPropertyGivesUpIfItsDataWasUnreadableForMostOfTheSteps() {
        watch(scenario.always(ID, states -> {
            if (states.all(Account.class).isEmpty()) {
                throw new NodeDownException(List.of(), Clause.of("the table is locked"));
            }
            return true;
        }));
        assertNull(stepWith(0, new Account(1)));
        assertNull(stepWith(0));
        assertFalse(monitor.gaveUp());

        assertNull(stepWith(0));
        assertTrue(monitor.gaveUp());
        assertEquals(1, Remark.Topic.OBSTACLE.textsIn(cluster.remarks).size());

        assertNull(stepWith(0, new Account(1)));
        assertFalse(monitor.gaveUp());
    }
}
