package dev.heddle.examples.libraries;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import org.junit.jupiter.api.Test;

class DurableRowsTest {
    @Test
    void aLossOfPowerLosesACommittedRow() {
        AssertionError found = assertThrows(
                AssertionError.class, () -> Heddle.settings().executions(30).fuzz(DurableRows::committed));
        assertTrue(found.getMessage().contains("an acknowledged row is lost"), found.getMessage());
    }

    @Test
    void aForcedRowSurvives() {
        Heddle.settings().executions(30).fuzz(DurableRows::forced);
    }
}
