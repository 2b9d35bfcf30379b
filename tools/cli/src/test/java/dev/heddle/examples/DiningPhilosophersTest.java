package dev.heddle.examples;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies the claims in examples/protocols/dining-philosophers/README.md. */
class DiningPhilosophersTest {
    @Test
    void philosophersStarveIfAllReachLeftFirst() {
        Bundled.of("dining-philosophers", "left-first").isFoundAndBecomes("no-progress", 0, 4, 500);
    }

    @Test
    @Tag("long")
    void noPhilosopherStarvesIfOneReachesRightFirst() {
        Bundled.of("dining-philosophers").isSilent(300);
    }

    @Test
    @Tag("slow")
    void savedSchedulesReplay() throws Exception {
        Bundled.keptSchedulesReplay("examples/protocols/dining-philosophers");
    }
}
