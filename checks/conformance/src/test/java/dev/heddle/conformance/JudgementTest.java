package dev.heddle.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class JudgementTest {
    private static final String NAME = "semantics.MessageOrder.twoSenders";

    private static String judge(List<String> required, String... seen) {
        OutcomeCounts counts = new OutcomeCounts();
        List.of(seen).forEach(outcome -> counts.add(outcome, 1));
        return new Judgement(ProgramMethod.named(ActorLibrary.AKKA.packageName(), NAME), counts, required).toString();
    }

    @Test
    void anAllowedOutcomeThatWasNeverObservedNeedNotOccur() {
        assertEquals("OK    " + NAME + ": 'a b' 2, 'b a' 0", judge(List.of("a b"), "a b", "a b"));
    }

    @Test
    void anObservedOutcomeMustOccur() {
        assertEquals("WRONG " + NAME + ": 'a b' 1, 'b a' 0\n        not reached: 'b a'",
                judge(List.of("a b", "b a"), "a b"));
    }

    @Test
    void aForbiddenOutcomeMustNotOccur() {
        assertEquals("WRONG " + NAME + ": 'a b' 1, 'b a' 0\n        forbidden: 'a a' 1",
                judge(List.of("a b"), "a b", "a a"));
    }
}
