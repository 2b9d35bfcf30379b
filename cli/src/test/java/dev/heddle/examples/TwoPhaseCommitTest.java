package dev.heddle.examples;

import org.junit.jupiter.api.Test;

/** Verifies the claims in examples/two-phase-commit/README.md. */
class TwoPhaseCommitTest {
    @Test
    void aParticipantThatGivesUpAloneDisagrees() {
        Bundled.of("two-phase-commit", "gives-up-alone").isFoundAndBecomes("agreement", 0, 8, 5_000);
    }

    @Test
    void aDecisionThatIsNotSyncedIsForgotten() {
        Bundled.of("two-phase-commit", "no-sync").isFoundAndBecomes("agreement", 0, 8, 10_000);
    }

    @Test
    void correctProtocolPasses() {
        Bundled.of("two-phase-commit").isSilent(300);
    }

    @Test
    void savedSchedulesReplay() throws Exception {
        Bundled.keptSchedulesReplay("two-phase-commit");
    }
}
