package dev.heddle.cases.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cases.Livelock;
import dev.heddle.cases.PartlyHidden;
import dev.heddle.examples.Bundled;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each application has a bug that every seed must find within a few executions, and that replays. */
@Tag("long")
class VerdictsTest {
    private static final int SEEDS = 3;

    private static void breaks(Class<?> scenario, String invariant, int executions) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Bundled.of(scenario.getName()).find(invariant, seed, executions);
        }
    }

    @Test
    void aRequestThatGetsNoAnswerIsReported() {
        breaks(PassivatedSession.class, "no-progress", 50);
    }

    @Test
    void aPropertyMayNeedALockThatAWaitingThreadHolds() {
        Bundled.of(LockedStore.class.getName()).isSilent(50);
    }

    @Test
    void anActorThatStopsItselfIsNoFault() {
        assertInstanceOf(Outcome.Violated.class, Bundled.of(StopsForGood.class.getName())
                .replay("at 0s command c1 -> n1 go", "at 1s command c1 -> n1 go", "at 2s recovery-phase 5s"));
    }

    @Test
    void anAcknowledgedCommandThatACrashLosesIsReported() {
        Bundled.of(Notebook.class.getName(), Notebook.LATE_SYNC).breaks("acknowledged-commands-survive", SEEDS, 200);
    }

    @Test
    void aCommandThatIsLostDuringTheRecoveryPhaseIsReported() {
        Bundled cache = Bundled.of(ExpiringCache.class.getName());
        assertInstanceOf(Outcome.Violated.class,
                cache.replay("at 0s command c1 -> n1 apple", "at 1s recovery-phase 60s"));
        assertInstanceOf(Outcome.Passed.class, cache.replay("at 0s command c1 -> n1 apple", "at 1s recovery-phase 6s"));
    }

    @Test
    void eachPropertyHasItsOwnDeadline() {
        for (String hasty : SlowStore.HASTY) {
            Outcome outcome = Bundled.of(SlowStore.class.getName(), hasty)
                    .replay("at 0s command c1 -> n1 write", "at 0s command c1 -> n1 sync", "at 1s recovery-phase 120s");
            Violation violation = assertInstanceOf(Outcome.Violated.class, outcome, hasty).violation();
            assertEquals(hasty, violation.invariant());
            assertTrue(violation.detail().endsWith("after faults stop)"), violation.detail());
        }
        Bundled.of(SlowStore.class.getName()).isSilent(20);
    }

    @Test
    void aCommandThatBecomesVisibleLateIsNotLost() {
        Bundled.of(Notebook.class.getName()).isSilent(1000);
        Bundled.of(Notebook.class.getName()).in(Timing.ASYNCHRONOUS).isSilent(1000);
    }

    @Test
    void anEndIsJudgedIfSomeNodesShowNoView() {
        breaks(PartlyHidden.class, "always-broken", 1);
    }

    /** Fuzzing and replay have different call stacks, which must not affect the violation. */
    @Test
    void anExceptionWithoutAFrameInTheApplicationReplays() {
        breaks(FailedFuture.class, "no-uncaught-exception", 20);
    }

    @Test
    void aMessageThatSharesItsSendersListIsReported() {
        Bundled.of(Basket.class.getName(), Basket.SHARED).breaks("no-changed-message", SEEDS, 20);
    }

    @Test
    void aThreadSafeHandleMayBeSharedOnlyWithinANode() {
        Bundled.of(SharedCounter.class.getName()).isSilent(20);
        Bundled.of(SharedCounter.class.getName(), SharedCounter.REMOTE).find("no-changed-message", 1, 20);
    }

    /** The receiver changes each message that it gets, and the schedule still shows what was sent. */
    @Test
    void messageIsIdentifiedByItsFieldsAtSendTime() {
        Schedule found = Bundled.of(Basket.class.getName(), Basket.SHARED).in(Timing.ASYNCHRONOUS)
                .find("no-changed-message", 1, 20);
        List<String> lines = found.events().stream().map(Event::line).toList();
        String last = lines.get(lines.size() - 1);
        assertTrue(last.startsWith("deliver customer -> till Pay{items=[item "), last);
    }

    @Test
    void aFailedCallAmongSeveralPendingCallsReplays() {
        breaks(Checkout.class, "gives-up", 200);
    }

    @Test
    void aRecoveryPhaseThatReachesItsLimitIsUndecided() {
        assertEquals(Set.of("no-progress"),
                Bundled.of(Livelock.class.getName()).search(1, 5).tally().statistics().undecided().keySet());
    }

    @Test
    void retriesOfProbesDoNotHideADeadService() {
        assertInstanceOf(Outcome.Violated.class,
                Bundled.of(EndlessRetries.class.getName()).replay("at 1s recovery-phase 60s"));
    }

    @Test
    void aLeaderThatIsElectedJustInTimeIsProbed() {
        Bundled servers = Bundled.of(LateLeader.class.getName());
        assertInstanceOf(Outcome.Passed.class, servers.replay("at 0s recovery-phase 10s"));
        assertInstanceOf(Outcome.Violated.class, servers.replay("at 0s recovery-phase 9s"));
    }
}
