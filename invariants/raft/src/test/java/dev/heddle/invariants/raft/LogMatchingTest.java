package dev.heddle.invariants.raft;

import static dev.heddle.invariants.raft.History.log;
import static dev.heddle.invariants.raft.PlainView.follower;
import static dev.heddle.invariants.raft.PlainView.leader;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Log Matching (§5.3). */
class LogMatchingTest {
    private final History history = new History(RaftInvariants.logMatching());

    @Test
    void theLogsOfFigure7Match() {
        history.step(1, leader(8, log(1, 1, 1, 4, 4, 5, 5, 6, 6, 6)))
                .step(2, follower(6, log(1, 1, 1, 4)))
                .step(3, follower(7, log(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7)))
                .step(4, follower(3, log(1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3))).idle();
    }

    @Test
    void aFollowerMayReplaceAConflictingEnd() {
        history.step(1, leader(3, log(1, 3, 3)))
                .step(2, follower(3, log(1, 2, 2, 2)))
                .step(2, follower(3, log(1, 3, 3)));
    }

    @Test
    void equalTermsWithDifferentCommandsAreAViolation() {
        history.step(1, leader(1, log(1).append(1, "x"))).breaks(2, follower(1, log(1).append(1, "y")),
                List.of("n2", "n1"), "the logs of n2 and n1 both have an entry of term 1 at index 2,"
                        + " but at index 2 n2 has 1:y and n1 has 1:x");
    }

    @Test
    void equalTermsAfterDifferentTermsAreAViolation() {
        history.step(1, leader(3, log(1, 1, 3))).step(2, follower(3, log(1, 2))).breaks(2, follower(3, log(1, 2, 3)),
                List.of("n2", "n1"), "the logs of n2 and n1 both have an entry of term 3 at index 3,"
                        + " but at index 2 n2 has 2:c2t2 and n1 has 1:c2t1");
    }

    @Test
    void aChangeInTheMiddleOfALogIsAViolation() {
        PlainLog whole = log(1, 1, 1, 1);
        PlainLog holed = log(1).append(1, "other").append(1, "c3t1").append(1, "c4t1");
        history.step(1, leader(1, whole)).step(2, follower(1, whole)).breaks(2, follower(1, holed),
                List.of("n2", "n1"), "the logs of n2 and n1 both have an entry of term 1 at index 2,"
                        + " but at index 2 n2 has 1:other and n1 has 1:c2t1");
    }

    @Test
    void compactedEntriesAreNotCompared() {
        history.step(1, leader(3, log(1, 1, 3)))
                .step(2, follower(3, new PlainLog(3, List.of(new PlainLog.Entry(3, "c3t3")))))
                .step(3, follower(3, log(1, 1, 3).compactTo(3)))
                .step(3, follower(3, log(1, 1, 3, 3).compactTo(3)));
    }

    @Test
    void entryAfterASnapshotMustHaveOnePredecessorInAllLogs() {
        history.step(1, leader(1, log(1, 1)))
                .step(2, follower(1, log(1, 1)))
                .breaks(2, follower(2, new PlainLog(2, 2, log(1, 1).compactTo(1).entries())), List.of("n2", "n1"),
                        "the logs of n2 and n1 both have an entry of term 1 at index 2,"
                                + " but at index 1 n2 has a snapshot that ends in term 2 and n1 has 1:c1t1");
    }

    @Test
    void aSnapshotThatChangesOnlyItsTermIsCompared() {
        List<PlainLog.Entry> second = log(1, 1).compactTo(1).entries();
        history.step(1, leader(1, log(1, 1)))
                .step(2, follower(1, log(1, 1).compactTo(1)))
                .breaks(2, follower(2, new PlainLog(2, 2, second)), List.of("n2", "n1"),
                        "the logs of n2 and n1 both have an entry of term 1 at index 2,"
                                + " but at index 1 n2 has a snapshot that ends in term 2 and n1 has 1:c1t1");
    }

    @Test
    void aSnapshotOfTheSameEntriesChangesNothing() {
        history.step(1, leader(1, log(1, 1, 1))).step(2, follower(1, log(1, 1, 1)))
                .step(2, follower(1, log(1, 1, 1).compactTo(1)))
                .step(1, leader(1, log(1, 1, 1).compactTo(2)));
    }

    @Test
    void entriesLeftAfterCompactionAreCompared() {
        history.step(1, leader(3, log(1, 1, 3, 3).compactTo(1)))
                .step(2, follower(3, log(1, 2).compactTo(1)))
                .breaks(2, follower(3, log(1, 2, 3).compactTo(1)), List.of("n2", "n1"),
                        "the logs of n2 and n1 both have an entry of term 3 at index 3,"
                                + " but at index 2 n2 has 2:c2t2 and n1 has 1:c2t1");
    }

    @Test
    void entriesLostInACrashAreRemembered() {
        history.step(1, leader(1, log(1).append(1, "lost"))).crash(1).step(1, follower(1, log(1)))
                .breaks(2, leader(1, log(1).append(1, "other")), List.of("n2", "n1"),
                        "n2 has 1:other at index 2, where n1 had 1:lost earlier; term 1 can have only one entry at"
                                + " that index");
    }

    @Test
    void truncatedEntriesAreRemembered() {
        history.step(1, follower(2, log(1, 2))).step(1, follower(3, log(1, 3)))
                .step(2, follower(3, log(1, 3)))
                .breaks(3, follower(2, log(1).append(2, "other")), List.of("n3", "n1"),
                        "n3 has 2:other at index 2, where n1 had 2:c2t2 earlier; term 2 can have only one entry at"
                                + " that index");
    }

    @Test
    void compactedEntriesAreRemembered() {
        history.step(1, leader(1, log(1, 1))).step(1, leader(1, log(1, 1).compactTo(2)))
                .breaks(2, follower(1, log(1).append(1, "other")), List.of("n2", "n1"),
                        "n2 has 1:other at index 2, where n1 had 1:c2t1 earlier; term 1 can have only one entry at"
                                + " that index");
    }

    @Test
    void predecessorOfAnEntryIsRemembered() {
        history.step(1, leader(3, log(1, 1, 3))).step(1, follower(4, log(1, 1, 4)))
                .step(2, follower(3, log(1, 2)))
                .breaks(2, follower(3, log(1, 2, 3)), List.of("n2", "n1"),
                        "n2 has 3:c3t3 following an entry of term 2 at index 3,"
                                + " where n1 had one following an entry of term 1 earlier; term 3 can have only one"
                                + " entry at that index");
    }

    @Test
    void entrySeenAloneHasAnUnknownPredecessor() {
        PlainLog unknown = new PlainLog(3, List.of(new PlainLog.Entry(3, "c3t3")));
        history.step(1, leader(3, unknown)).crash(1).step(2, follower(3, log(1, 2, 3))).step(3, follower(3, unknown));
    }

    @Test
    void snapshotRevealsThePredecessorOfAnEntry() {
        history.step(1, leader(3, log(1, 1, 3).compactTo(2))).crash(1)
                .breaks(2, follower(3, log(1, 2, 3)), List.of("n2", "n1"), "n2 has 3:c3t3 following an entry of term 2"
                        + " at index 3, where n1 had one following an entry of term 1 earlier; term 3 can have only"
                        + " one entry at that index");
    }

    @Test
    void logIsNotComparedWithItsOwnHistory() {
        PlainLog other = log(1).append(1, "other");
        history.step(1, leader(1, log(1, 1))).step(1, leader(1, other)).step(2, follower(1, log(1)))
                .breaks(2, follower(1, other), List.of("n2", "n1"),
                        "n2 has 1:other at index 2, where n1 had 1:c2t1 earlier; term 1 can have only one entry at"
                                + " that index");
    }

    @Test
    void lostEntriesOfOtherTermsMayBeReplaced() {
        history.step(1, leader(1, log(1, 1))).crash(1).step(1, follower(1, log(1)))
                .step(2, leader(2, log(1, 2))).step(1, follower(2, log(1, 2)))
                .step(3, leader(3, log(1).compactTo(1))).step(3, leader(3, log(1, 3).compactTo(1)));
    }

    @Test
    void logsThatStartAtAHighIndexAreRecorded() {
        PlainLog far = new PlainLog(1_000_000_007, List.of(new PlainLog.Entry(5, "a")));
        PlainLog before = new PlainLog(1_000_000_000, List.of(new PlainLog.Entry(4, "b")));
        history.step(1, follower(5, far)).step(2, follower(5, before)).step(2, follower(5, far))
                .breaks(3, follower(5, new PlainLog(1_000_000_000, List.of(new PlainLog.Entry(4, "c")))),
                        List.of("n3", "n2"),
                        "n3 has 4:c at index 1000000000, where n2 had 4:b earlier; term 4 can have only one entry at"
                                + " that index");
    }

    @Test
    void aRecoveredLogIsComparedAsAWhole() {
        history.step(1, leader(1, log(1, 1))).step(2, follower(1, log(1, 1))).crash(1)
                .breaks(1, follower(1, PlainLog.empty().append(1, "torn").append(1, "c2t1")), List.of("n1", "n2"),
                        "the logs of n1 and n2 both have an entry of term 1 at index 1,"
                                + " but at index 1 n1 has 1:torn and n2 has 1:c1t1");
    }
}
