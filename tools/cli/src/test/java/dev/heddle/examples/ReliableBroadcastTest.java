package dev.heddle.examples;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies the claims in examples/protocols/reliable-broadcast/README.md. */
class ReliableBroadcastTest {
    @Test
    @Tag("long")
    void omittingRelaysViolatesAgreement() {
        Bundled.of("reliable-broadcast", "no-relay").isFoundAndBecomes("agreement", 0, 6, 10_000);
    }

    @Test
    @Tag("long")
    void deliveringBeforeRelayingViolatesUniformAgreement() {
        Bundled.of("reliable-broadcast", "deliver-first").isFoundAndBecomes("uniform-agreement", 0, 7, 10_000);
    }

    @Test
    @Tag("long")
    void correctBroadcastPasses() {
        Bundled.of("reliable-broadcast").isSilent(500);
    }

    @Test
    @Tag("slow")
    void savedSchedulesReplay() throws Exception {
        Bundled.keptSchedulesReplay("examples/protocols/reliable-broadcast");
    }
}
