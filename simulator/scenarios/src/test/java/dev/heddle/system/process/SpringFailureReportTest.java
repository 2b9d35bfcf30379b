package dev.heddle.system.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpringFailureReportTest {
    @Test
    void aDescriptionMayHaveSeveralLines() {
        assertEquals(Optional.of("Failed to bind 'shop.port': Reason: not a number"),
                SpringFailureReport.descriptionIn(List.of("****", "APPLICATION FAILED TO START", "****", "Description:",
                        "Failed to bind 'shop.port':", "Reason: not a number.", "Action:", "Update it.")));
    }

    @Test
    void otherOutputHasNoDescription() {
        assertEquals(Optional.empty(), SpringFailureReport.descriptionIn(List.of("Description:", "a shop")));
    }
}
