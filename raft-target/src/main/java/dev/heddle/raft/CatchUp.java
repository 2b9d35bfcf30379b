package dev.heddle.raft;

import dev.heddle.raft.quorum.Progress;
import java.util.List;

/**
 * The catch-up phase that brings new servers up to date before a membership change begins (§6; thesis §4.2.1);
 * immutable.
 *
 * <p>Catching up takes several rounds. Each round replicates the entries that the leader's log held when the round
 * began. Entries appended in the meantime are left to the next round, so rounds get shorter.
 *
 * @param requestId the id of the membership change
 * @param target all servers after the change
 * @param learners the new servers, as a bit mask of positions; they receive entries but have no vote
 * @param round the number of the current round, from 1
 * @param goal the leader's last log index when the round began
 * @param heard the learners that have replied since the round began or the last election timeout expired, as a bit
 *     mask
 * @param slow true if an election timeout expired in this round
 */
record CatchUp(long requestId, List<String> target, long learners, int round, long goal, long heard, boolean slow) {

    /** Returns the first round. */
    static CatchUp of(long requestId, List<String> target, long learners, long goal) {
        return new CatchUp(requestId, target, learners, 1, goal, 0, false);
    }

    CatchUp nextRound(long goal) {
        return new CatchUp(requestId, target, learners, round + 1, goal, 0, false);
    }

    CatchUp heardFrom(int server) {
        return new CatchUp(requestId, target, learners, round, goal, heard | ServerPositions.bit(server), slow);
    }

    /** Records that an election timeout expired in this round. Learners must reply again before the next timeout. */
    CatchUp slower() {
        return new CatchUp(requestId, target, learners, round, goal, 0, true);
    }

    boolean has(int server) {
        return (learners & ServerPositions.bit(server)) != 0;
    }

    /** Returns the learners that have not replied, as a bit mask. */
    long silent() {
        return learners & ~heard;
    }

    /** Returns true if all learners have replied and hold the entries of this round. */
    boolean reached(Progress progress) {
        for (long left = learners; left != 0; left &= left - 1) {
            if (progress.matchIndex(Long.numberOfTrailingZeros(left)) < goal) {
                return false;
            }
        }
        return silent() == 0;
    }

    @Override
    public String toString() {
        return "round " + round + " to " + goal + (slow ? ", slow" : "");
    }
}
