package dev.heddle.examples;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies the claims in examples/protocols/two-phase-commit/README.md. */
class TwoPhaseCommitTest {
    @Test
    @Tag("long")
    void aParticipantThatGivesUpAloneDisagrees() {
        Bundled.of("two-phase-commit", "gives-up-alone").isFoundAndBecomes("agreement", 0, 8, 5_000);
    }

    @Test
    @Tag("long")
    void aDecisionThatIsNotSyncedIsForgotten() {
        Bundled.of("two-phase-commit", "no-sync").isFoundAndBecomes("agreement", 0, 8, 10_000);
    }

    @Test
    @Tag("long")
    void correctProtocolPasses() {
        Bundled.of("two-phase-commit").isSilent(300);
    }

    @Test
    @Tag("slow")
    void savedSchedulesReplay() throws Exception {
        Bundled.keptSchedulesReplay("examples/protocols/two-phase-commit");
    }
}
