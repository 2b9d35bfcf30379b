package dev.heddle.examples.ownership;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.explanationfiles.ExplanationFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OwnershipTest {

    @Test
    void ownerStaysAfterItHasGivenUp() {
        AssertionError found = assertThrows(AssertionError.class, () -> Heddle.settings()
                .schedule(Path.of("schedules/stale-owner.schedule"))
                .fuzz(OwnershipScenario::scenario));
        assertTrue(found.getMessage().contains("one-owner violated"), found.getMessage());
        ExplanationFile.check(found);
    }
}
