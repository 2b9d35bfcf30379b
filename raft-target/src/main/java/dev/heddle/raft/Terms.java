package dev.heddle.raft;

import dev.heddle.raft.client.RequestOutcome;
import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.quorum.Votes;

/** Term changes, transitions to follower, and tracking of the current leader (§5.1, §5.2). */
final class Terms {

    private final String self;
    private final RaftFeatures features;
    private final Rules rules;
    private final Votes noVotes;
    private final long electionMinNanos;

    Terms(RaftSetup setup) {
        this.self = setup.self();
        this.features = setup.features();
        this.rules = setup.rules();
        this.noVotes = rules.noVotes();
        this.electionMinNanos = setup.timing().electionMin().toNanos();
    }

    /** Adopts a newer term and becomes a follower (§5.1). */
    RaftState observe(RaftState state, long term, Effects effects) {
        if (term <= state.currentTerm()) {
            return state;
        }
        leaveRole(state, effects);
        return rules.enterTerm(state, state.inTerm(term, noVotes));
    }

    /**
     * Returns the term to adopt from a message, or 0 for none. Returns 0 for ignored vote requests, and for pre-vote
     * requests and grants, whose term has not begun yet (thesis §9.6).
     */
    long termOf(RaftState state, RaftMessage message, long nowNanos) {
        if (message instanceof RequestVote request) {
            return request.purpose() == RequestVote.Purpose.PRE_VOTE || ignores(state, request, nowNanos)
                    ? 0 : request.term();
        }
        return message instanceof VoteReply reply && reply.purpose() == RequestVote.Purpose.PRE_VOTE && reply.granted()
                ? 0 : message.term();
    }

    /**
     * Returns true if a server ignores a vote request because it has recently heard from a leader. This keeps removed
     * servers from disrupting the cluster (§6). Requests after a leadership transfer are never ignored (thesis §3.10).
     * A leader ignores vote requests only if CheckQuorum is enabled.
     */
    boolean ignores(RaftState state, RequestVote request, long nowNanos) {
        return (features.checkQuorum() || features.lease().on())
                && request.purpose() != RequestVote.Purpose.TRANSFER
                && rules.ignoresVoteRequest(
                        state.role() == Role.LEADER ? features.checkQuorum() : hearsLeader(state, nowNanos));
    }

    /** Returns true if this server is the leader or has heard from a leader within the shortest election timeout. */
    boolean hearsLeader(RaftState state, long nowNanos) {
        return state.role() == Role.LEADER || state.extensions().heardWithin(electionMinNanos, nowNanos);
    }

    /**
     * Returns true if a leader may still hold a lease that relies on this server's reply, although the election
     * timeout has expired (thesis §6.4.1).
     */
    boolean isBoundByLease(RaftState state, long nowNanos) {
        return features.lease().on() && state.extensions().heardWithin(electionMinNanos, nowNanos);
    }

    /**
     * Returns the state of a starting server. With leases, it counts as having just heard from a leader, because it
     * may have replied to one before the restart.
     */
    RaftState started(RaftState state, long nowNanos) {
        return features.lease().on() ? state.withExtensions(state.extensions().heardAt(nowNanos)) : state;
    }

    /** Accepts {@code leader} as the leader of the current term. A candidate becomes a follower (§5.2). */
    RaftState recogniseLeader(RaftState state, String leader, long nowNanos, Effects effects) {
        if (state.role() == Role.LEADER) {
            throw new IllegalStateException(
                    "term " + state.currentTerm() + " has two leaders: " + self + " and " + leader);
        }
        leaveRole(state, effects);
        effects.arm(RaftTimer.ELECTION);
        RaftState follower = state.following(leader, rules.voteAfterHearingLeader(state.votedFor()), noVotes);
        return features.needClock() ? follower.withExtensions(follower.extensions().heardAt(nowNanos)) : follower;
    }

    /** Becomes a follower without a known leader in the current term. */
    RaftState stepDown(RaftState state, Effects effects) {
        leaveRole(state, effects);
        return state.following(null, state.votedFor(), noVotes);
    }

    /**
     * Stops the retry and heartbeat timers. A leader also restarts its election timer and rejects its pending reads and
     * any membership change that is still in the catch-up phase.
     */
    private static void leaveRole(RaftState state, Effects effects) {
        if (state.role() == Role.FOLLOWER) {
            return;
        }
        effects.cancel(RaftTimer.RETRY);
        if (state.role() == Role.LEADER) {
            effects.cancel(RaftTimer.HEARTBEAT);
            effects.arm(RaftTimer.ELECTION);
            for (Leadership.Read read : state.leadership().reads()) {
                effects.answer(read.requestId(), RequestOutcome.Plain.NOT_LEADER);
            }
            CatchUp catchUp = state.leadership().catchUp();
            if (catchUp != null) {
                effects.answer(catchUp.requestId(), RequestOutcome.Plain.NOT_LEADER);
            }
        }
    }
}
