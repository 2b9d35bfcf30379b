package dev.heddle.examples.detector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.examples.detector.Measurement.Quality;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the failure detector's plots with short runs. Lives in this module because it needs the bundled Akka. */
@Tag("long")
class MeasurementTest {
    private static final double A_RUN = 0.25;
    private static final Profile ALWAYS_UP = new Profile("always-up", 42, 1e-9, 2);

    private static Quality quality(Profile profile, String patience, double factor) {
        return quality(profile, patience, factor, A_RUN);
    }

    private static Quality quality(Profile profile, String patience, double factor, double days) {
        return new Measurement(profile, patience, 1).at(factor, days);
    }

    @Test
    void withoutOutagesShortDelaysMakeNoMistakes() {
        Quality quality = quality(ALWAYS_UP, "fixed", 1);
        assertEquals(0, quality.accusationsPerDay());
        assertEquals(0, quality.wrongShare());
        assertTrue(quality.meanSeconds() > 1 && quality.worstSeconds() < 2.5, quality.toString());
    }

    @Test
    void anOutageLooksLikeACrash() {
        Profile weather = new Profile("weather", 42, 36.5, 2);
        Quality quality = quality(weather, "fixed", 1);
        assertTrue(quality.accusationsPerDay() > 1, quality.toString());
        assertTrue(quality.wrongShare() > 0.03 && quality.wrongShare() < 0.3, quality.toString());
    }

    @Test
    void learningTradesTimeForAccuracy() {
        Quality fixed = quality(ALWAYS_UP, "fixed", 64, 1);
        Quality learning = quality(ALWAYS_UP, "learning", 64, 1);
        assertTrue(learning.accusationsPerDay() * 10 < fixed.accusationsPerDay(), fixed + " and " + learning);
        assertTrue(learning.meanSeconds() > fixed.meanSeconds(), fixed + " and " + learning);
    }

    @Test
    void sameSeedGivesEqualMeasurements() {
        assertEquals(quality(Profile.WAN, "learning", 16), quality(Profile.WAN, "learning", 16));
    }
}
