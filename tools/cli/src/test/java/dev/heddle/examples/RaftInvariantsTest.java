package dev.heddle.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.canary.WrongRaft;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.ScheduleException;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each invariant of the bundled Raft, checked alone, quickly detects a bug under plain fuzzing. */
@Tag("long")
class RaftInvariantsTest {
    private static final int SEEDS = 2;

    @ParameterizedTest
    @CsvSource({
        "election-safety, raft-45, 3000",
        "log-matching, raft-58b, 200",
        "leader-completeness, committed-lost-on-stepdown, 1000",
        "state-machine-safety, no-reapply-after-restart, 200",
        "linearizability, read-index-before-commit, 1000",
        "convergence, prevote-deadlock, 1000"
    })
    void seededBugViolatesTheInvariant(String invariant, String bug, long executions) {
        Bundled.of("raft", bug).watchedBy(invariant).breaks(invariant, SEEDS, executions);
    }

    @ParameterizedTest
    @CsvSource({
        "leader-append-only, leader-drops-its-end, 100",
        "no-uncaught-exception, counts-in-nothing, 100",
        "durability, log-not-synced, 500",
        "convergence, nothing-commits, 100",
        "no-progress, committed-called-lost, 100"
    })
    void testOnlyBugViolatesTheInvariant(String invariant, String decision, long executions) {
        Bundled.of(WrongRaft.class.getName(), decision).watchedBy(invariant).breaks(invariant, SEEDS, executions);
    }

    @ParameterizedTest
    @CsvSource({
        "election-safety, raft-46", "election-safety, raft-56", "no-uncaught-exception, raft-58a",
        "leader-completeness, raft-42"
    })
    void otherBugsOfTheStudyAreFound(String invariant, String bug) {
        Bundled.of("raft", bug).watchedBy(invariant).breaks(invariant, 1, 3000);
    }

    /** Only a restart shows what a node has not persisted. */
    @Test
    void persistenceBugOfTheStudyIsFound() {
        Bundled.of("raft", "raft-62").withFaults(Faults.named("exception")).watchedBy("election-safety")
                .breaks("election-safety", 1, 3000);
    }

    /** With PreVote and CheckQuorum, the target claims to tolerate severed links. */
    @Test
    void correctRaftConvergesDespiteSeveredLinks() {
        Bundled.of("raft").with("pre-vote", "on").with("check-quorum", "on").isSilent(300);
    }

    /** The saved schedules cover bugs that fuzzing rarely finds. */
    @Test
    @Tag("slow")
    void savedSchedulesReproduceTheirBugs() throws IOException, ScheduleException {
        Bundled.keptSchedulesReplay("raft-target");
    }

    @Test
    void optionalInvariantIsCheckedOnRequest() {
        Bundled.of("raft", "raft-66").onUdp().watchedBy("commit-index").breaks("commit-index", SEEDS, 1000);
    }

    @Test
    void targetHasTheExpectedInvariants() {
        Target raft = Bundled.factory("raft").create(4, NetworkKind.FIFO, List.of(), new TreeMap<>());
        assertEquals(
                List.of("election-safety", "leader-append-only", "log-matching", "leader-completeness",
                        "state-machine-safety", "durability", "linearizability", "convergence", "no-progress",
                        "no-changed-message", "no-uncaught-exception", "no-deadlock", "no-data-race", "commit-index"),
                Stream.concat(raft.invariants().stream(), raft.optionalInvariants().stream())
                        .map(Invariant::id).toList());
    }
}
