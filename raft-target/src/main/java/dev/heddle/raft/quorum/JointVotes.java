package dev.heddle.raft.quorum;

import dev.heddle.raft.log.Membership;

/** The votes for a candidate during a membership change, counted for the old and the new servers separately (§6). */
public record JointVotes(Membership membership, Votes old, Votes next) implements Votes {

    @Override
    public Votes grant(String voter) {
        return new JointVotes(membership,
                membership.servers().contains(voter) ? old.grant(voter) : old,
                membership.next().contains(voter) ? next.grant(voter) : next);
    }

    @Override
    public int count() {
        return Math.min(old.count(), next.count());
    }

    /** Returns true if a majority of the old and a majority of the new servers voted for the candidate. */
    public boolean won() {
        return old.count() > membership.servers().size() / 2 && next.count() > membership.next().size() / 2;
    }

    @Override
    public String toString() {
        return old + "+" + next;
    }
}
