package dev.heddle.harness.run.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.replay.NearbyExecution.Conclusion;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.search.AcceptedOutcomes;
import dev.heddle.harness.toy.Bug;
import dev.heddle.harness.toy.RacyTarget;
import dev.heddle.harness.toy.Script;
import dev.heddle.harness.toy.ToyTarget;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class NearbySearchTest {
    private static final Target WITH_BUG = ToyTarget.of(3, Bug.VOTES_TWICE);
    private static final Target FIXED = ToyTarget.of(3, Bug.NONE);
    private static final String LOST_UPDATE = """
            boot n1
            command c1 -> n1 add
            preempt n1 at Counter.java:7
            deliver c1 -> n1 add #1
            run n1 add#1
            run n1 resume at Counter.java:7#1
            """;

    /** @param rewritten the events for today's code */
    private record Searched(NearbyExecution best, int executions, Optional<String> rewritten) {}

    private static Searched search(Target target, String violation, String events) {
        return search(target, violation, events, false);
    }

    private static Searched search(Target target, String violation, String events, boolean acceptsAll) {
        Header header = Header.of("toy", target.nodes().size(), 7).withViolation(violation);
        Schedule schedule = new Schedule(header, Script.events(events));
        try (Replayer replayer = new Replayer(target, target.invariants(), header)) {
            assertFalse(replayer.strict(schedule, StepListener.NONE).outcome() instanceof Outcome.Violated);
            Predicate<Outcome> accepted =
                    acceptsAll ? _ -> true : new AcceptedOutcomes(Set.of(), replayer.checker(), header);
            NearbySearch.Result result = new NearbySearch(replayer.checker(), schedule, accepted).run(true);
            Optional<String> rewritten = new MinimalRewrite(replayer, schedule).after(result)
                    .map(variant -> Script.lines(variant.toSchedule(header).events()));
            return new Searched(result.best().orElseThrow(), result.executions(), rewritten);
        }
    }

    @Test
    void aStepThatTheCodeNowNeedsIsAdded() {
        Searched searched =
                search(WITH_BUG, "one-leader", Script.TWO_LEADERS.replace("deliver n1 -> n2 claim #1\n", ""));

        assertEquals(Conclusion.RECORDED_VIOLATION, searched.best.conclusion());
        assertFalse(searched.best.isEventForEvent());
        assertEquals(Script.TWO_LEADERS.lines().sorted().toList(),
                searched.rewritten.orElseThrow().lines().sorted().toList());
    }

    @Test
    void aViolationThatNowTakesOneMoreStepIsFound() {
        Searched searched = search(WITH_BUG, "one-leader", Script.TWO_LEADERS.replace("run n2 lead#1\n", ""));

        assertEquals(Optional.of(Script.TWO_LEADERS), searched.rewritten);
    }

    @Test
    void renamedMessagesNeedNoVariant() {
        String outdated = Script.TWO_LEADERS.replace("claim", "ask").replace("grant", "agree");

        Searched searched = search(WITH_BUG, "one-leader", outdated);

        assertEquals(1, searched.executions);
        assertEquals(Script.TWO_LEADERS.lines().sorted().toList(),
                searched.rewritten.orElseThrow().lines().sorted().toList());
    }

    @Test
    void aPassKeepsTheRecordedNames() {
        Searched searched = search(FIXED, "one-leader", Script.TWO_LEADERS.replace("claim", "ask"));

        assertEquals(Conclusion.PASSED, searched.best.conclusion());
        assertEquals(Optional.empty(), searched.rewritten);
    }

    @Test
    void theFixPassesAndKeepsTheStepsOfTheBug() {
        Searched searched = search(FIXED, "one-leader", Script.TWO_LEADERS);

        assertEquals(Conclusion.PASSED, searched.best.conclusion());
        assertEquals(NearbySearch.EXECUTIONS, searched.executions);
        assertEquals(Optional.empty(), searched.rewritten);
    }

    @Test
    void aFaultThatCannotHappenIsNamed() {
        Searched searched = search(FIXED, "one-leader", "boot n1\ncrash n1\ncrash n1\n");

        assertEquals(Conclusion.INCOMPLETE, searched.best.conclusion());
        assertEquals(3, searched.best.lost().orElseThrow().event());
        assertEquals(Optional.empty(), searched.rewritten);
    }

    @Test
    void aViolationCountsAlthoughAFaultIsLost() {
        Searched searched = search(WITH_BUG, "one-leader", "crash n3\n" + Script.TWO_LEADERS);

        assertEquals(Conclusion.RECORDED_VIOLATION, searched.best.conclusion());
        assertEquals(1, searched.best.lost().orElseThrow().event());
    }

    @Test
    void anotherViolationCountsUnlessItIsAccepted() {
        String events = Script.TWO_LEADERS.replace("run n2 lead#1\n", "");

        assertEquals(Conclusion.VIOLATION, search(WITH_BUG, "another", events).best.conclusion());
        assertEquals(Conclusion.PASSED, search(WITH_BUG, "another", events, true).best.conclusion());
    }

    @Test
    void aPreemptionFindsItsLine() {
        Searched searched = search(new RacyTarget(), "no-lost-update", LOST_UPDATE.replace("java:7", "java:5"));

        assertTrue(searched.best.isEventForEvent());
        assertEquals(Optional.of(LOST_UPDATE.replace("java:7\n", "java:7 before sync\n")), searched.rewritten);
    }
}
