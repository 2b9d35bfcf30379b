package dev.heddle.system.workload;

import static dev.heddle.api.Result.failed;
import static dev.heddle.api.Result.ok;
import static dev.heddle.api.Result.unknown;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Property;
import dev.heddle.api.Result;
import dev.heddle.api.Scenario;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Query;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.system.ScriptedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The verdicts and the wording of the workloads' checks. */
class WorkloadChecksTest {
    private final ScriptedWorkload list = new ScriptedWorkload(ClientWorkload.list(), "linearizability");
    private final ScriptedWorkload set = new ScriptedWorkload(ClientWorkload.set(), "set-converges");
    private final ScriptedWorkload queue = new ScriptedWorkload(ClientWorkload.atLeastOnceQueue(), "queue-delivers");
    private final ScriptedWorkload serving = new ScriptedWorkload(ClientWorkload.list(), "serves-again");

    private static void assertViolation(String expected, ScriptedWorkload history) {
        assertEquals(Optional.of(expected), history.violation());
    }

    private static List<String> queries(ScriptedWorkload history) {
        return history.monitor.queries(history.cluster).stream().map(Query::text).toList();
    }

    @Test
    void aLostAppendIsShownWithTheReadThatMissesIt() {
        assertViolation("'read' on n2 ([1]) misses 'append 2' on n1 (ok), which was acknowledged before the read began",
                list.then("append 1", ok()).then("append 2", ok()).read(1, 1));
    }

    @Test
    void anUnknownAppendMayTakeEffectMuchLater() {
        assertEquals(Optional.empty(),
                list.then("append 1", unknown("timeout")).then("append 2", ok()).read(0, 2).read(1, 2, 1).violation());
    }

    @Test
    void aRefusalThatComesAfterTheValueWasReadIsALie() {
        ClientEvent append = list.begin(0, "append 1");
        list.read(1, 1).end(append, failed("not the leader"));
        assertViolation("'read' on n2 ([1]) has seen the value of 'append 1' on n1 (failed: not the leader), which was"
                + " said to have no effect", list);
    }

    @Test
    void aValueThatIsSentAgainIsReplaced() {
        assertEquals(Optional.empty(), list.then("append 5", ok()).then("append 5", ok()).read(0, 5, 6).violation());
    }

    @Test
    void keysAreIndependent() {
        ScriptedWorkload lists = new ScriptedWorkload(ClientWorkload.list().keys(2), "linearizability");
        assertEquals(Optional.empty(), lists.then("append 1 key 1", ok()).then("read key 2", ok()).violation());
        assertViolation("'read key 2' on n1 ([1]) has seen 1, which no client has stored there",
                lists.then("read key 2", ok(1)));
    }

    @Test
    void aCompareAndSetExpectsTheLastValueThatWasSeen() {
        ScriptedWorkload register = new ScriptedWorkload(ClientWorkload.register(), "linearizability");
        register.then("write 4", ok()).then("compare-and-set 5", ok()).then("compare-and-set 6 from 4", ok());
        assertViolation("'compare-and-set 5 from 4' on n1 (ok) and 'compare-and-set 6 from 4' on n1 (ok) have both"
                + " replaced the same value", register);
    }

    @Test
    void aSetMayBeStaleUntilTheEnd() {
        set.then("add 1", ok()).read(1).recover().read(0, 1).read(1);
        assertViolation("'read' on n2 ([]) still lacks the value of 'add 1' on n1 (ok)", set);
        assertEquals(Optional.empty(), set.read(1, 1).violation());
    }

    @Test
    void theNodesOfASetMustAgreeOnAnUnknownAdd() {
        assertViolation("'read' on n2 ([]) still lacks the value of 'add 1' on n1 (unknown: timeout), but 'read' on n1"
                + " ([1]) has it", set.then("add 1", unknown("timeout")).recover().read(0, 1).read(1));
    }

    @Test
    void onlyAnExactlyOnceQueueForbidsDuplicates() {
        ScriptedWorkload exact = new ScriptedWorkload(ClientWorkload.exactlyOnceQueue(), "queue-delivers");
        for (ScriptedWorkload history : List.of(queue, exact)) {
            history.then("enqueue 1", ok()).then("dequeue", ok(1)).then("dequeue", ok(1));
        }
        assertEquals(Optional.empty(), queue.violation());
        assertViolation("'dequeue' on n1 ([1]) and 'dequeue' on n1 ([1]) have both got the value of 'enqueue 1' on n1"
                + " (ok)", exact);
    }

    @Test
    void eachUnknownDequeueMakesOneMissingValueAQuestion() {
        queue.then("enqueue 1", ok()).then("enqueue 2", ok()).then("dequeue", unknown("timeout"));
        assertTrue(queue.recover().then("dequeue", ok()).violation().orElseThrow().contains("never dequeued"));
        assertEquals(List.of(), queue.cluster.questions);
        assertEquals(Optional.empty(), queue.then("dequeue", ok(2)).violation());
        assertEquals("queue-delivers unknown outcome", queue.cluster.questions.remove(0).signature());
        assertEquals(Optional.empty(), queue.then("dequeue", ok(1)).violation());
        assertEquals(List.of(), queue.cluster.questions);
    }

    @Test
    void aQueueIsDrainedOnlyWhereItServes() {
        queue.then("enqueue 1", ok()).recover();
        assertEquals(List.of("enqueue", "enqueue"), queries(queue));
        queue.then("enqueue", ok());
        assertEquals(List.of("dequeue", "enqueue"), queries(queue).stream().distinct().toList());
    }

    @Test
    void aSystemServesAgainOnceAWriteAndThenAReadHaveSucceeded() {
        serving.then("append 1", ok()).read(0, 1).recover().then("append", failed("no leader"));
        assertViolation("no append has succeeded since the faults stopped: 'append 2' on n1 (failed: no leader)",
                serving);
        serving.then("append", ok());
        assertEquals(List.of("read", "read"), queries(serving));
        assertFalse(serving.read(0, 1, 3).monitor.awaits(serving.cluster));
    }

    @Test
    void aRegisterIsReadBeforeAProbeOverwritesIt() {
        ScriptedWorkload register = new ScriptedWorkload(ClientWorkload.register(), "serves-again");
        assertEquals(List.of("read", "read"), queries(register.then("write 1", ok()).recover()));
        assertEquals(List.of("write", "write"), queries(register.read(0, 1)));
    }

    @Test
    void aRemovedMemberNeedNotConvergeUntilItIsAddedAgain() {
        ScriptedWorkload shrinking =
                new ScriptedWorkload(ClientWorkload.set().operatorUndoes("remove", "restore"), "set-converges");
        shrinking.then("add 1", ok()).then("remove n2", ok()).recover().read(0, 1);
        assertEquals(Optional.empty(), shrinking.violation());
        assertViolation("the set was not read after the faults", shrinking.then("restore n2", ok()));
    }

    @Test
    void aDuplicatedWriteMayBeReplacedTwiceButExcusesNoOtherWrite() {
        ScriptedWorkload register = new ScriptedWorkload(ClientWorkload.register(), "linearizability");
        ClientEvent write = register.begin(0, "write 1");
        register.cluster.duplicate(write);
        register.end(write, ok());
        register.then("compare-and-set 2 from 1", ok()).read(0, 1).then("compare-and-set 3 from 1", ok());
        assertEquals(Optional.empty(), register.violation());
        assertTrue(register.then("write 5", ok()).then("write 6", ok()).read(0, 5).violation().isPresent());
    }

    @Test
    void aNodeGetsNoFurtherProbeWhileItsReplyIsDue() {
        serving.recover().begin(0, "append");
        assertEquals(List.of("append"), queries(serving));
        serving.cluster.advance(Duration.ofSeconds(10));
        assertEquals(List.of("append", "append"), queries(serving));
    }

    @Test
    void everyNodeCanBeRequiredToServe() {
        ScriptedWorkload all = new ScriptedWorkload(ClientWorkload.list().everyNodeServes(), "serves-again");
        assertTrue(all.recover().then("append", ok()).read(0, 1).violation().isPresent());
    }

    @Test
    void aWorkloadIsTheOnlySourceOfCommands() {
        Scenario withCommands = Scenario.processes(1, () -> {}).workload(ClientWorkload.list()).clientsSend(rng -> "a");
        Scenario repeating = Scenario.processes(1, () -> {}).workload(ClientWorkload.list())
                .check(Property.staysAvailable(Duration.ofSeconds(1)));
        assertThrows(IllegalArgumentException.class, () -> new ScriptedCluster(withCommands));
        assertThrows(IllegalArgumentException.class, () -> new ScriptedCluster(repeating));
    }

    @Test
    void aLockHasOneHolderAmongTheProcessesThatRun() {
        ScriptedWorkload lock = new ScriptedWorkload(ClientWorkload.lock(), "mutual-exclusion");
        lock.then("acquire", ok()).cluster.withdraw(0);
        lock.end(lock.begin(1, "acquire"), ok());
        assertEquals(Optional.empty(), lock.violation());

        lock.end(lock.begin(1, "acquire"), ok());

        assertViolation("'acquire 3' on n2 (ok) has succeeded while 'acquire 2' on n2 (ok) still held the lock", lock);
    }

    @Test
    void theRecoveryPhaseReleasesWhatIsHeldAlthoughAnAcquireWaits() {
        ScriptedWorkload lock = new ScriptedWorkload(ClientWorkload.lock(), "serves-again");
        lock.then("acquire", unknown("timeout")).recover().begin(0, "acquire");

        assertEquals(List.of("release", "acquire"), queries(lock));
    }

    @Test
    void aNewSessionMayReadAnOlderList() {
        ScriptedWorkload stale = new ScriptedWorkload(ClientWorkload.sequentialList(), "sequential-consistency");
        assertEquals(Optional.empty(), stale.then("append 1", ok()).then("read", ok().inSession(2)).violation());
        assertViolation("'read' on n1 ([]) misses 'append 1' on n1 (ok), which was acknowledged before the read began",
                stale.then("read", ok()));
    }

    @Test
    void aConsumerGoesOnAfterItsLastRecordAndMustNotSkipOne() {
        ScriptedWorkload log = new ScriptedWorkload(ClientWorkload.log(), "log-offsets");
        log.then("append 1", ok(0L)).then("append 2", ok(1L)).then("append 3", ok(2L))
                .then("poll", Result.records(List.of(0L), List.of(1)));

        assertViolation("'poll from 1' on n1 ([3 at 2]) skips offset 1, where 'append 2' on n1 (ok [1]) had 2",
                log.then("poll", Result.records(List.of(2L), List.of(3))));
    }

    @Test
    void anAcknowledgedRecordMustBePolledInTheEnd() {
        ScriptedWorkload log = new ScriptedWorkload(ClientWorkload.log(), "log-offsets");
        assertViolation("no poll has returned the record of 'append 1' on n1 (ok [0]) since the faults stopped",
                log.then("append 1", ok(0L)).then("poll", Result.records(List.of(0L), List.of(1))).recover()
                        .then("poll", ok()));
    }

    @Test
    void aDequeueThatReturnsALongIsNotTakenForAnEmptyQueue() {
        assertThrows(HookError.class, () -> queue.then("enqueue 7", ok()).then("dequeue", ok(7L)));
    }

    @Test
    void theReleaseOfAnUnknownAcquireMayGiveASemaphoreAnotherPermit() {
        ScriptedWorkload permits = new ScriptedWorkload(ClientWorkload.semaphore(1), "mutual-exclusion");
        permits.then("acquire", unknown("timeout")).then("release", ok()).then("acquire", ok()).then("acquire", ok());

        assertEquals(Optional.empty(), permits.violation());
        assertTrue(permits.then("acquire", ok()).violation().isPresent());
    }

    @Test
    void anActionMustNotHaveTheNameOfAnOperation() {
        HookError error = assertThrows(HookError.class,
                () -> new ScriptedWorkload(ClientWorkload.log().operator("poll"), "log-offsets"));
        assertTrue(error.getMessage().contains("called 'poll'; rename the action"), error::getMessage);
    }
}
