package dev.heddle.minimizer.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.event.Deliver;
import dev.heddle.harness.event.Fire;
import dev.heddle.harness.event.Handover;
import dev.heddle.harness.event.Run;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.run.NodeChange;
import dev.heddle.harness.run.NodeState;
import dev.heddle.harness.run.StepRecord;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Event.Envelope;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepWordsTest {
    private static String effects(Handover... started) {
        StepRecord.Output output = new StepRecord.Output(List.of(started), List.of(), List.of(), null, false);
        NodeState state = new NodeState(true, true, Map.of(), NodeState.DiskUse.NONE);
        StepRecord step = new StepRecord(Faults.VOCABULARY.parse("deliver n1 -> n2 go #1"), Event.UNTIMED, true,
                new NodeChange("n2", state, state), output, List.of());
        return new StepWords(List.of(step), sent -> sent.line().contains("system")).effects(step);
    }

    @Test
    void aStartedFutureIsAnEffect() {
        assertEquals("starts Future #3", effects(new Run("n2", "Future", 3), new Fire("n2", "Tick", 1)));
    }

    @Test
    void tasksOfOtherActorsAreGrouped() {
        assertEquals("triggers start in n2/a, n2/b", effects(new Run("n2/a", "start", 1), new Run("n2/b", "start", 1)));
    }

    @Test
    void bookkeepingIsNoEffect() {
        assertEquals("nothing changes",
                effects(new Run("n2/system", "watch", 1), new Deliver(new Envelope("n2", "n2/system", "Register", 1))));
    }

    @Test
    void aSentMessageIsShownByItsKindIfItHasOne() {
        assertEquals("sends Add to n3", effects(new Deliver(new Envelope("n2", "n3", "Add[item=1]", 1))));
        assertEquals("sends [1, 2] to n3", effects(new Deliver(new Envelope("n2", "n3", "[1, 2]", 1))));
    }

    @Test
    void timerIsMentionedIfNothingElseHappened() {
        assertEquals("sets the timer Tick", effects(new Fire("n2", "Tick", 1)));
        assertEquals("nothing changes", effects());
    }
}
