package dev.heddle.examples;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies the claims in examples/protocols/failure-detector/README.md. */
class FailureDetectorTest {
    @Test
    @Tag("long")
    void permanentSuspicionViolatesEventualAccuracy() {
        Bundled.of("failure-detector", "grudge").isFoundAndBecomes("eventual-accuracy", 0, 4, 200);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"fixed", "learning"})
    void correctDetectorIsEventuallyAccurate(String patience) {
        Bundled.of("failure-detector").with("patience", patience).isSilent(300);
    }

    @Test
    @Tag("slow")
    void savedSchedulesReplay() throws Exception {
        Bundled.keptSchedulesReplay("examples/protocols/failure-detector");
    }
}
