package dev.heddle.examples.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.raft.config.Bug;
import dev.heddle.raft.config.Need;
import dev.heddle.system.definition.ScenarioSetup;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NeedsTest {
    private static TargetFactory.Bug bug(Need... needs) {
        return Needs.seeded("some", "wrong", List.of(needs));
    }

    @Test
    void needsAreSplitIntoScenarioOptionsAndCommandLineOptions() {
        TargetFactory.Bug bug = bug(Need.LEASE, Need.READS_AND_RETRIES, Need.REORDERING, Need.EXCEPTIONS);
        assertEquals(Map.of("lease", "on", "clients", "words"), bug.options());
        assertEquals(List.of("--network udp", "--faults exception"), bug.needs());
        assertEquals(new TargetFactory.Bug("some", "wrong"), bug());
    }

    @Test
    void everyNeedMapsToOneScenarioOrCommandLineOption() {
        ScenarioSetup usual = ScenarioSetup.on(NetworkKind.FIFO);
        RaftOptions options = RaftOptions.of(usual);
        List<String> known = usual.knownOptions().stream().map(TargetFactory.Option::name).toList();
        for (Need need : Need.values()) {
            TargetFactory.Bug bug = bug(need);
            assertEquals(1, bug.options().size() + bug.needs().size(), need.name());
            assertTrue(known.containsAll(bug.options().keySet()), need.name());
            if (!bug.options().isEmpty()) {
                ScenarioSetup chosen = new ScenarioSetup(3, NetworkKind.FIFO, List.of(), bug.options());
                assertNotEquals(options, RaftOptions.of(chosen), need.name());
            }
        }
    }

    @Test
    void theAkkaRaftBugsNeedNoScenarioOptions() {
        assertTrue(Stream.of(Bug.values()).limit(8).allMatch(bug -> Needs.seeded(bug).options().isEmpty()));
    }
}
