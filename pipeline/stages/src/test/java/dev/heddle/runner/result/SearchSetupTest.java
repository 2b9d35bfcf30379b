package dev.heddle.runner.result;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.invariant.KnownDefect;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SearchSetupTest {
    private static final KnownDefect DEFECT = new KnownDefect("long-pause", "a node slept", "wake it", "clusters.md");

    @Test
    void anAcceptedDefectCoversWhatItExcusesButNotTheOtherWayRound() {
        assertTrue(new SearchSetup.Accepted(Set.of(DEFECT.signature()), false).accepts(DEFECT.excusedSignature()));
        assertFalse(new SearchSetup.Accepted(Set.of(DEFECT.excusedSignature()), false).accepts(DEFECT.signature()));
    }
}
