package dev.heddle.examples.opendaylight;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.explanationfiles.ExplanationFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the saved schedules reproduce the defects described in the README. */
@Tag("slow")
class OpenDaylightTest {
    @Test
    void countsVotesOfEarlierTerms() {
        shows("election-safety", "old-votes", OpenDaylightScenario::released);
    }

    @Test
    void forgetsAVoteInACrash() {
        shows("election-safety", "forgotten-vote", OpenDaylightScenario::oldVotesIgnored);
    }

    @Test
    void commitsAnEntryThatTheLeaderDoesNotHave() {
        shows("state-machine-safety", "unverified-commit", OpenDaylightScenario::released);
    }

    private static void shows(String invariant, String schedule, ScenarioSupplier scenario) {
        String file = "schedules/" + schedule + ".schedule";
        AssertionError found = assertThrows(AssertionError.class,
                () -> Heddle.settings().schedule(Path.of(file)).fuzz(scenario));
        assertTrue(found.getMessage().contains(invariant + " violated by"), found.getMessage());
        ExplanationFile.check(found);
    }
}
