package dev.heddle.examples;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies the claims in examples/protocols/failover/README.md. */
class FailoverTest {
    @Test
    @Tag("long")
    void aStandbyThatForgetsLeavesABlackHole() {
        Bundled.of("failover", "forgetful-standby").isFoundAndBecomes("no-black-hole", 0, 6, 100_000);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"remember", "stabilize"})
    void eachRemedyPreventsBlackHoles(String remedy) {
        Bundled.of("failover").with("controller", remedy).isSilent(400);
    }

    @Test
    @Tag("slow")
    void savedSchedulesReplay() throws Exception {
        Bundled.keptSchedulesReplay("examples/protocols/failover");
    }
}
