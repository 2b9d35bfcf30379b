package dev.heddle.examples;

import org.junit.jupiter.api.Test;

/** Verifies the claims in examples/reliable-broadcast/README.md. */
class ReliableBroadcastTest {
    @Test
    void omittingRelaysViolatesAgreement() {
        Bundled.of("reliable-broadcast", "no-relay").isFoundAndBecomes("agreement", 0, 6, 10_000);
    }

    @Test
    void deliveringBeforeRelayingViolatesUniformAgreement() {
        Bundled.of("reliable-broadcast", "deliver-first").isFoundAndBecomes("uniform-agreement", 0, 7, 10_000);
    }

    @Test
    void correctBroadcastPasses() {
        Bundled.of("reliable-broadcast").isSilent(500);
    }

    @Test
    void savedSchedulesReplay() throws Exception {
        Bundled.keptSchedulesReplay("reliable-broadcast");
    }
}
