package dev.heddle.examples.shop;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.fuzz.Fuzzer;
import dev.heddle.explanationfiles.ExplanationFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class WebShopTest {

    @Test
    @Tag("long")
    void chargesAndCountsEachOrderOnce() {
        Heddle.settings().executions(3).fuzz(WebShopScenario::correct);
    }

    @Test
    @Tag("long")
    @Tag("slow")
    void chargesTwiceWithoutAKey() {
        assertFails("charged-twice", () -> replaying("charged-twice").fuzz(WebShopScenario::noKey));
    }

    @Test
    @Tag("long")
    @Tag("slow")
    void countsTwiceIfTheOffsetIsSavedLater() {
        assertFails("each-sale-once", () -> replaying("counted-twice").fuzz(WebShopScenario::atLeastOnce));
    }

    private static Fuzzer replaying(String schedule) {
        return Heddle.settings().schedule(Path.of("schedules", schedule + ".schedule"));
    }

    private static void assertFails(String property, Executable check) {
        AssertionError found = assertThrows(AssertionError.class, check);
        assertTrue(found.getMessage().contains(property + " violated"), found.getMessage());
        ExplanationFile.check(found);
    }
}
