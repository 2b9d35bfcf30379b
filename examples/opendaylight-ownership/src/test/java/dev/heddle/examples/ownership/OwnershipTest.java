package dev.heddle.examples.ownership;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OwnershipTest {

    @Test
    void ownerStaysAfterItHasGivenUp() {
        AssertionError found = assertThrows(AssertionError.class, () -> Heddle.settings()
                .overriddenBy(Map.of("heddle.schedule", "schedules/stale-owner.schedule")::get)
                .check(OwnershipScenario::scenario));
        assertTrue(found.getMessage().contains("one-owner violated"), found.getMessage());
    }
}
