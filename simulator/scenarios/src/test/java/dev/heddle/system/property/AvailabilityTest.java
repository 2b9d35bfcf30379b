package dev.heddle.system.property;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.HttpReply;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Query;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.world.load.LoadGenerator;
import dev.heddle.system.ScriptedCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvailabilityTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private ScriptedCluster cluster = new ScriptedCluster(shop());
    private Monitor monitor = cluster.monitor("available");

    private static Scenario shop() {
        return Scenario.processes(3, () -> {}).clientsSend(random -> "buy")
                .check(Property.staysAvailable(LIMIT, "ok"::equals));
    }

    /** Returns the verdict at the end of the recovery phase. */
    private String verdict() {
        if (monitor.atEnd(cluster, true) != null) {
            return "failure";
        }
        return cluster.questions.isEmpty() ? "pass" : "question";
    }

    /** A cluster member that is up, and runs these singletons. */
    private record Member(List<String> singletons) implements ProcessView {
        @Override
        public boolean isUp(String node) {
            return true;
        }

        @Override
        public void fields(BiConsumer<String, Object> field) {}
    }

    /** A process that sees these nodes as up. */
    private record Sees(List<String> members) implements ProcessView {
        @Override
        public boolean isUp(String node) {
            return members.contains(node);
        }

        @Override
        public void fields(BiConsumer<String, Object> field) {}
    }

    private List<String> retries() {
        return monitor.queries(cluster).stream().map(Query::text).distinct().toList();
    }

    private ClientEvent retry() {
        return cluster.send(monitor.queries(cluster).get(0));
    }

    /** Sends a round of retries, and gives the replies in the order of the nodes. A dash stands for no reply. */
    private void retryAll(String... replies) {
        for (Query query : monitor.queries(cluster)) {
            ClientEvent retry = cluster.send(query);
            String reply = replies[retry.node()];
            if (reply.matches("[0-9]+")) {
                int status = Integer.parseInt(reply);
                cluster.receive(retry,
                        cluster.scenario.clientCommands().reply(new HttpReply(status, ""), status >= 500));
            } else if (reply.endsWith("Exception")) {
                cluster.replyWithError(retry, reply);
            } else if (!reply.equals("-")) {
                cluster.reply(retry, reply);
            }
        }
    }

    private List<String> askedNodes() {
        return monitor.queries(cluster).stream().flatMap(query -> query.nodes().stream()).toList();
    }

    private Violation after(int seconds) {
        cluster.advance(Duration.ofSeconds(seconds));
        return monitor.afterStep(cluster, 0);
    }

    private void runAndLoseSingleton() {
        cluster.show(0, new Member(List.of("billing")));
        cluster.show(1, new Member(List.of()));
        cluster.show(2, new Member(List.of()));
        assertNull(after(1));
        cluster.crash(0);
    }

    @Test
    void eachDistinctCommandIsRetriedEvenIfItWasServedBefore() {
        cluster.reply(cluster.send(0, "buy"), "ok");
        cluster.send(1, "buy");
        cluster.send(1, "sell");
        assertEquals(List.of("buy", "sell"), retries());
    }

    @Test
    void probesAndTheRequestsOfALoadAreNotRetried() {
        cluster.begin(Workload.PROBER, 0, "ping", ClientEvent.Role.COMMAND);
        cluster.begin(LoadGenerator.CLIENT, 0, "buy", ClientEvent.Role.COMMAND);
        assertEquals(List.of(), retries());
        assertFalse(monitor.judged());
    }

    @Test
    void aServedRetrySatisfiesThePropertyOnlyForItsRound() {
        cluster.send(0, "buy");
        retryAll("ok", "ok", "ok");
        assertFalse(monitor.awaits(cluster));
        assertNull(monitor.atEnd(cluster, true));
        assertTrue(monitor.judged());

        monitor.nextRound(cluster);
        assertEquals(List.of("buy"), retries());
    }

    @Test
    void aStuckNodeIsAskedAgainAndThenNamed() {
        cluster.send(0, "buy");
        retryAll("ok", "-", "ok");
        assertTrue(monitor.awaits(cluster));
        assertEquals(List.of("n2"), askedNodes());
        assertEquals("unlike n1, n2 did not serve buy after faults stopped; it sent no reply",
                monitor.atEnd(cluster, true).detail());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ok ok ok                                    | pass
            ok busy busy                                | question
            ok 503 503                                  | question
            ok 500 500                                  | question
            ok 307 307                                  | question
            ok NotLeaderException NotLeaderException    | question
            ok AskTimeoutException AskTimeoutException  | question
            ok ok busy                                  | failure
            ok ok 503                                   | failure
            ok ok NotLeaderException                    | failure
            ok NotLeader -                              | failure
            307 NotLeader NotLeader                     | failure
            """)
    void aNodeThatRefusesBesideASingleServerIsAQuestionWhateverItsWords(String replies, String verdict) {
        cluster.send(0, "buy");
        retryAll(replies.split(" "));
        assertEquals(verdict.equals("pass"), !monitor.awaits(cluster));
        assertEquals(verdict, verdict());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ok standby standby       | pass
            ok ok standby            | pass
            ok standby busy          | failure
            ok standby -             | failure
            standby standby standby  | failure
            """)
    void aDeclaredRefusalCountsIfAnotherNodeServes(String replies, String verdict) {
        cluster = new ScriptedCluster(shop().followersRefuseWith("standby"::equals));
        monitor = cluster.monitor("available");
        cluster.send(0, "buy");
        retryAll(replies.split(" "));
        assertEquals(verdict.equals("pass"), !monitor.awaits(cluster));
        assertEquals(verdict, verdict());
    }

    @Test
    void eachKindOfRefusalIsAQuestionOfItsOwnThatAnOlderScheduleHasRecordedAsAFailure() {
        cluster.send(0, "buy");
        retryAll("ok", "503", "NotLeaderException");
        assertEquals("question", verdict());
        assertEquals(
                List.of("available node: refuses buy with status 503",
                        "available node: refuses buy with NotLeaderException"),
                cluster.questions.stream().map(Violation::signature).toList());
        assertTrue(cluster.questions.get(1).isRecordedAs("available node"));
        assertFalse(cluster.questions.get(1).sameSignature("available node"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0:ok 1:ok 0:ok          | failure
            0:ok 1:ok 1:ok          | question
            0:ok 1:ok 0:busy 0:ok   | question
            0:ok 1:ok crash 0:ok    | question
            """)
    void nodesThatHaveServedInTurnsBeforeAnyFaultHaveNoLeader(String history, String verdict) {
        for (String event : history.split(" ")) {
            if (event.equals("crash")) {
                cluster.crash(2);
            } else {
                cluster.reply(cluster.send(event.charAt(0) - '0', "buy"), event.substring(2));
            }
            monitor.afterStep(cluster, 0);
        }
        retryAll("ok", "500", "500");
        assertEquals(verdict, verdict());
    }

    @Test
    void aNewLeaderIsNoSecondServer() {
        cluster.send(0, "buy");
        retryAll("ok", "busy", "busy");
        retryAll("-", "ok", "busy");
        assertEquals("question", verdict());
    }

    @Test
    void aNodeThatIsNotReadyIsNotAsked() {
        cluster.send(0, "buy");
        cluster.withdraw(1);
        assertEquals(List.of("n1", "n3"), askedNodes());
        retryAll("ok", "-", "ok");
        assertNull(after(6));
        assertFalse(monitor.awaits(cluster));
    }

    @ParameterizedTest
    @CsvSource({"4, false", "6, true"})
    void aNodeThatBecomesReadyLaterMustServeIfItHasTheTime(int seconds, boolean holds) {
        cluster.send(0, "buy");
        cluster.withdraw(1);
        retryAll("ok", "-", "ok");
        assertTrue(monitor.awaits(cluster));

        cluster.admit(1);
        assertNull(after(seconds));
        retryAll("ok", "-", "ok");

        assertEquals(holds, monitor.atEnd(cluster, true) == null);
    }

    @Test
    void aNodeThatHasServedAlongsideAllOthersIsNoFollower() {
        cluster.send(0, "buy");
        retryAll("ok", "ok", "ok");
        monitor.awaits(cluster);
        monitor.nextRound(cluster);
        retryAll("ok", "503", "503");
        assertNotNull(monitor.atEnd(cluster, true));
    }

    @Test
    void aNodeThatLeavesAfterItWasAskedIsExcused() {
        cluster.send(0, "buy");
        retryAll("ok", "-", "ok");
        cluster.withdraw(1);
        assertNull(monitor.atEnd(cluster, true));
    }

    @Test
    void aNodeThatTheOthersHaveRemovedIsExcused() {
        cluster.send(0, "buy");
        cluster.show(0, new Sees(List.of("n1", "n3")));
        cluster.show(1, new Sees(List.of("n1", "n2", "n3")));
        cluster.show(2, new Sees(List.of("n1", "n3")));
        retryAll("ok", "-", "ok");
        assertNull(monitor.atEnd(cluster, true));
    }

    @Test
    void someNodeMustServeEvenIfNoneIsReady() {
        cluster.send(0, "buy");
        List.of(0, 1, 2).forEach(cluster::withdraw);
        retryAll("-", "-", "-");
        assertNotNull(monitor.atEnd(cluster, true));
    }

    @Test
    void aLateReplyToTheOriginalCommandDoesNotAnswerItsRetry() {
        ClientEvent original = cluster.send(0, "buy");
        retry();
        cluster.reply(original, "ok");
        assertEquals("no node replied to buy after faults stopped", monitor.atEnd(cluster, true).detail());
    }

    @Test
    void aReplyThatTheScenarioDoesNotAcceptIsQuoted() {
        cluster.send(0, "buy");
        cluster.reply(retry(), "busy");
        assertEquals("no node served buy after faults stopped; the last reply was busy",
                monitor.atEnd(cluster, true).detail());
    }

    @Test
    void aCommandThatWasNeverRetriedIsNoViolation() {
        cluster.send(0, "buy");
        assertTrue(monitor.awaits(cluster));
        assertNull(monitor.atEnd(cluster, true));
    }

    @Test
    void nothingIsRequiredWhileALinkIsCut() {
        cluster.send(0, "buy");
        retry();
        cluster.cut(0, 1);
        assertFalse(monitor.awaits(cluster));
        assertNull(monitor.atEnd(cluster, true));
    }

    @Test
    void aSessionIsRetriedWithoutItsCalls() {
        cluster.begin("c1", 0, "session-seed 7", ClientEvent.Role.SESSION);
        cluster.begin("n1/session-1", 0, "GET /cart", ClientEvent.Role.CALL);
        assertEquals(List.of("session-seed 7"), retries());
    }

    @Test
    void aHealthyMajorityMustTakeOverASingletonWithinTheLimit() {
        runAndLoseSingleton();
        assertNull(after(10));
        assertEquals(List.of("billing"), after(1).evidence().identifiers());
    }

    @Test
    void theTimeWithoutAMajorityDoesNotCountAgainstASingleton() {
        runAndLoseSingleton();
        cluster.cut(1, 2);
        assertNull(after(60));
        cluster.heal();
        assertNull(after(10));
        assertNotNull(after(1));
    }

    @Test
    void aMajorityIsNotHealthyIfOnlySomeOfItsNodesReachAnotherNode() {
        runAndLoseSingleton();
        cluster.show(0, new Member(List.of()));
        cluster.cut(0, 1);
        assertNull(after(60));
        cluster.cut(0, 2);
        assertNotNull(after(60));
    }
}
