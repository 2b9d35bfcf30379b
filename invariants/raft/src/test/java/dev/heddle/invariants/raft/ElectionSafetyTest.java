package dev.heddle.invariants.raft;

import static dev.heddle.invariants.raft.History.log;
import static dev.heddle.invariants.raft.PlainView.follower;
import static dev.heddle.invariants.raft.PlainView.leader;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Election Safety (§5.2). */
class ElectionSafetyTest {
    private final History history = new History(RaftInvariants.electionSafety());

    @Test
    void eachTermMayHaveItsLeader() {
        history.step(1, leader(1, log())).idle()
                .step(2, leader(2, log()))
                .step(1, follower(2, log()))
                .step(1, leader(3, log()));
    }

    @Test
    void aDeposedLeaderMayNotKnowYet() {
        history.step(1, leader(1, log())).step(2, leader(2, log())).step(1, leader(1, log(1)));
    }

    @Test
    void twoSimultaneousLeadersAreAViolation() {
        history.step(1, leader(4, log())).step(2, follower(4, log()))
                .breaks(3, leader(4, log()), List.of("n1", "n3"), "n1 and n3 were both elected in term 4");
    }

    @Test
    void twoSuccessiveLeadersInATermAreAViolation() {
        history.step(2, leader(4, log())).step(2, follower(5, log())).step(2, leader(6, log()))
                .breaks(1, leader(4, log()), List.of("n2", "n1"), "n2 and n1 were both elected in term 4");
    }

    @Test
    void aLeaderThatCrashedStillCounts() {
        history.step(1, leader(4, log())).crash(1).step(1, follower(4, log()))
                .breaks(2, leader(4, log()), List.of("n1", "n2"), "n1 and n2 were both elected in term 4");
    }

    @Test
    void sameLeaderTwiceIsAllowed() {
        history.step(1, leader(4, log())).step(1, follower(4, log())).step(1, leader(4, log()));
    }
}
