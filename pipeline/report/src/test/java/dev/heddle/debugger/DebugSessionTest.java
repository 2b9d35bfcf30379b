package dev.heddle.debugger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests navigating and editing an execution. */
class DebugSessionTest {
    private final DebugSession session = TestDebugger.ofChain().session();

    private static List<Event> events(String... lines) {
        return List.of(lines).stream().map(Faults.VOCABULARY::parse).toList();
    }

    private static List<String> pending(DebugSession session) {
        return session.pending().stream().map(item -> item.event().line()).toList();
    }

    @Test
    void aSessionBeginsBeforeTheFirstStepAndKnowsTheLast() {
        assertEquals(0, session.position());
        assertEquals(8, session.timeline().size());
        assertNull(session.timeline().violation());
        assertEquals(List.of(), pending(session));
    }

    @Test
    void stateAtAStepIsIndependentOfNavigation() {
        List<List<String>> forwards = new ArrayList<>();
        for (int step = 0; step <= 8; step++) {
            session.goTo(step);
            forwards.add(pending(session));
        }
        for (int step = 8; step >= 0; step--) {
            session.goTo(step);
            assertEquals(forwards.get(step), pending(session), "after step " + step);
        }
        assertTrue(forwards.get(4).contains("deliver n1 -> n2 Count{1} #1"), forwards.get(4)::toString);
        assertTrue(!forwards.get(5).contains("deliver n1 -> n2 Count{1} #1"), forwards.get(5)::toString);
    }

    @Test
    void statesMatchTheCurrentStep() {
        assertEquals("0", session.timeline().state("n2", 4).get("count"));
        assertEquals("1", session.timeline().state("n2", 5).get("count"));
        assertEquals("1", session.timeline().state("n2", 8).get("count"));
        assertTrue(session.timeline().state("n2", 1).isEmpty());
    }

    @Test
    void insertedEventRunsAndLaterEventsReplayIfPossible() {
        session.goTo(4);
        session.perform(events("drop n1 -> n2 Count{1} #1"));
        assertEquals(5, session.position());
        List<String> script = session.timeline().script().stream()
                .map(e -> e.step() + " " + e.event().line()).toList();
        assertEquals(List.of("5 drop n1 -> n2 Count{1} #1", "0 deliver n1 -> n2 Count{1} #1", "6 fire n2 tick #1",
                "0 deliver n2 -> n3 Count{2} #1", "0 run n3 note#1"),
                script.subList(4, script.size()));
    }

    @Test
    void skippedEventsAreRetriedAfterTheNextChange() {
        session.goTo(4);
        session.perform(events("fire n1 tick #2"));
        session.perform(events("crash n2"));
        assertEquals(0, session.timeline().script().get(6).step());
        session.goTo(5);
        session.skip(1);
        assertEquals(TestDebugger.CHAIN.lines().count() + 1, session.timeline().size());
    }

    @Test
    void impossibleEventChangesNothing() {
        Timeline before = session.timeline();
        session.goTo(3);
        assertThrows(DebuggerException.class, () -> session.perform(events("deliver n1 -> n2 Count{1} #1")));
        assertThrows(DebuggerException.class, () -> session.perform(events("boot n1")));
        assertEquals(before, session.timeline());
        assertEquals(3, session.position());
    }

    @Test
    void backIsExactAcrossACrash() {
        session.goTo(7);
        session.forget();
        session.perform(events("crash n3", "recover n3", "fire n3 tick #2"));
        assertEquals("0", session.timeline().state("n3", 10).get("count"));
        assertEquals("false", session.timeline().state("n3", 8).get("up"));
        session.goTo(7);
        assertEquals("2", session.timeline().state("n3", session.position()).get("count"));
        assertTrue(pending(session).contains("run n3 note#1"));
        session.goTo(8);
        assertTrue(!pending(session).contains("run n3 note#1"));
    }

    @Test
    void nothingFollowsAViolation() {
        DebugSession broken = new TestDebugger(Counters.upTo(2), TestDebugger.CHAIN).session();
        assertEquals(7, broken.timeline().size());
        assertEquals("below", broken.timeline().violation().invariant());
        assertEquals(TimelineEntry.NOT_REACHED, broken.timeline().script().get(7).step());
        broken.goTo(7);
        DebuggerException refused =
                assertThrows(DebuggerException.class, () -> broken.perform(events("fire n1 tick #2")));
        assertTrue(refused.getMessage().contains("'back' returns to the previous step"), refused.getMessage());
        broken.goTo(6);
        broken.perform(events("drop n2 -> n3 Count{2} #1"));
        assertNull(broken.timeline().violation());
    }

    @Test
    void savedScheduleEndsAtTheCurrentStepWithItsOutcome() {
        DebugSession broken = new TestDebugger(Counters.upTo(2), TestDebugger.CHAIN).session();
        broken.goTo(7);
        Schedule whole = broken.saved();
        assertEquals("below", whole.header().violation());
        assertEquals(7, whole.events().size());
        broken.goTo(5);
        assertEquals("", broken.saved().header().violation());
        assertEquals(5, broken.saved().events().size());
    }

    @Test
    void explorationFromTheCurrentStepIsDeterministic() {
        session.goTo(5);
        session.forget();
        assertEquals(40, session.explore(3, 40));
        List<Event> first = session.timeline().chosen(45);
        session.forget();
        session.explore(3, 40);
        assertEquals(first, session.timeline().chosen(45));
        session.forget();
        session.explore(4, 40);
        assertTrue(!first.equals(session.timeline().chosen(45)));
        assertEquals(5, session.position());
    }

    @Test
    void interruptedOperationChangesNothing() {
        Timeline before = session.timeline();
        session.goTo(5);
        Strategy interrupting = world -> {
            session.interrupt();
            return world.timer(0);
        };
        assertThrows(DebuggerException.class, () -> session.explore(interrupting, 1_000_000_000));
        assertEquals(before, session.timeline());
        session.perform(events("crash n1"));
        assertEquals(6, session.position());
    }

    @Test
    void recoveryPhaseIsFollowedByAutomaticSteps() {
        session.goTo(6);
        session.perform(List.of(session.beginRecovery()));
        assertEquals(9, session.timeline().size());
        assertFalse(session.timeline().step(8).chosen());
        session.goTo(8);
        assertEquals(7, session.saved().events().size());
        assertTrue(pending(session).contains("run n3 note#1"));
        assertThrows(DebuggerException.class, () -> session.perform(events("crash n1")));
    }

    @Test
    void causesLeadBackToExternalEvents() {
        assertEquals(List.of(7, 6, 2), session.timeline().causes(session.timeline().step(8).event(), 7));
        assertEquals(List.of(), session.timeline().causes(session.timeline().step(2).event(), 1));
    }

    @Test
    void nondeterministicTargetIsDetected() {
        int[] made = {0};
        Counters target = new Counters(100, () -> "at" + made[0]++);
        DebugSession changing = new TestDebugger(target, "boot n1\nboot n2\nfire n1 tick #1\n").session();
        changing.goTo(3);
        assertThrows(UnrepeatableException.class, () -> changing.perform(events("fire n2 tick #1")));
        assertThrows(UnrepeatableException.class, changing::pending);
    }

    @Test
    void canStepBackAThousandTimesAndReturn() {
        session.goTo(8);
        session.forget();
        session.explore(1, 1500);
        int end = session.timeline().size();
        session.goTo(end);
        List<String> atEnd = pending(session);
        IntStream.range(0, 1000).forEach(i -> session.goTo(session.position() - 1));
        assertEquals(end - 1000, session.position());
        List<String> earlier = pending(session);
        session.goTo(end);
        assertEquals(atEnd, pending(session));
        assertTrue(!earlier.equals(atEnd));
    }

    @Test
    void internalErrorIsNotReportedAsAUserError() {
        Strategy faulty = world -> {
            throw new IllegalArgumentException("a fault of ours");
        };
        session.goTo(4);
        assertThrows(IllegalArgumentException.class, () -> session.explore(faulty, 1));
    }
}
