package dev.heddle.examples.shop;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.runner.check.Check;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class WebShopTest {

    @Test
    void chargesAndCountsEachOrderOnce() {
        Heddle.settings().executions(3).check(WebShopScenario::correct);
    }

    @Test
    void chargesTwiceWithoutAKey() {
        assertFails("charged-twice", () -> replaying("charged-twice").check(WebShopScenario::noKey));
    }

    @Test
    void countsTwiceIfTheOffsetIsSavedLater() {
        assertFails("each-sale-once", () -> replaying("counted-twice").check(WebShopScenario::atLeastOnce));
    }

    private static Check replaying(String schedule) {
        return Heddle.settings().overriddenBy(Map.of("heddle.schedule", "schedules/" + schedule + ".schedule")::get);
    }

    private static void assertFails(String property, Executable check) {
        String message = assertThrows(AssertionError.class, check).getMessage();
        assertTrue(message.contains(property + " violated"), message);
    }
}
