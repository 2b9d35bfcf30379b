package dev.heddle.raft;

import dev.heddle.raft.RequestVote.Purpose;
import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.log.Log;
import dev.heddle.raft.log.Membership;
import dev.heddle.raft.quorum.JointVotes;
import dev.heddle.raft.quorum.Votes;

/** Leader elections: candidates, votes and their outcome (§5.2, §5.4.1; thesis §9.6, §3.10). */
final class Elections {

    private final ServerPositions cluster;
    private final RaftFeatures features;
    private final Rules rules;
    private final Terms terms;
    private final Replication replication;
    private final Votes noVotes;

    Elections(RaftSetup setup, ServerPositions cluster, Terms terms, Replication replication) {
        this.cluster = cluster;
        this.features = setup.features();
        this.rules = setup.rules();
        this.terms = terms;
        this.replication = replication;
        this.noVotes = rules.noVotes();
    }

    /** Handles an election timeout by starting an election or a pre-vote, if this server may do so (§5.2). */
    RaftState timeout(RaftState state, long nowNanos, Effects effects) {
        if (!mayCampaign(state)) {
            return state;
        }
        if (terms.isBoundByLease(state, nowNanos)) {
            effects.arm(RaftTimer.ELECTION);
            return state;
        }
        return rules.asksForPreVotes(features.preVote()) ? startPreVote(state, nowNanos, effects)
                : startElection(state, Purpose.ELECTION, nowNanos, effects);
    }

    /** Starts an election immediately, at the request of the current leader (thesis §3.10). */
    RaftState timeoutNow(RaftState state, TimeoutNow request, long nowNanos, Effects effects) {
        return request.term() == state.currentTerm() && state.role() != Role.LEADER && mayCampaign(state)
                ? startElection(state, Purpose.TRANSFER, nowNanos, effects)
                : state;
    }

    private boolean mayCampaign(RaftState state) {
        return cluster.voters(rules.candidateMembership(state)).has(cluster.selfPosition())
                || rules.removedServerCampaigns(state);
    }

    /** Requests pre-votes without changing this server's term or vote (thesis §9.6). */
    private RaftState startPreVote(RaftState state, long nowNanos, Effects effects) {
        armCandidateTimers(state, effects);
        Membership membership = rules.candidateMembership(state);
        RaftState preCandidate = state.preCandidate(ownVote(membership), cluster.peers(membership));
        if (won(preCandidate)) {
            return startElection(preCandidate, Purpose.ELECTION, nowNanos, effects);
        }
        requestVotes(preCandidate, Purpose.PRE_VOTE, effects);
        return preCandidate;
    }

    /** Starts the next term, votes for itself and requests votes from the other members (§5.2). */
    private RaftState startElection(RaftState state, Purpose purpose, long nowNanos, Effects effects) {
        armCandidateTimers(state, effects);
        Membership membership = rules.candidateMembership(state);
        RaftState candidate = state.candidate(cluster.self(), ownVote(membership), cluster.peers(membership));
        requestVotes(candidate, purpose, effects);
        return becomeLeaderIfElected(candidate, nowNanos, effects);
    }

    private static void armCandidateTimers(RaftState state, Effects effects) {
        if (state.role() == Role.FOLLOWER) {
            effects.arm(RaftTimer.RETRY);
        }
        effects.arm(RaftTimer.ELECTION);
    }

    /** Returns a candidate's own vote, which counts only if the candidate is a member. */
    private Votes ownVote(Membership membership) {
        Votes none = membership != null && membership.joint() ? new JointVotes(membership, noVotes, noVotes) : noVotes;
        return cluster.voters(membership).has(cluster.selfPosition()) ? none.grant(cluster.self()) : none;
    }

    /** Resends vote requests that received no reply in time (§5.1). */
    void retry(RaftState state, Effects effects) {
        requestVotes(state, state.role() == Role.PRE_CANDIDATE ? Purpose.PRE_VOTE : Purpose.ELECTION, effects);
    }

    /** Sends RequestVote to the members that have not replied in this election. */
    private void requestVotes(RaftState state, Purpose purpose, Effects effects) {
        Log log = state.log();
        long term = purpose == Purpose.PRE_VOTE ? state.currentTerm() + 1 : state.currentTerm();
        RaftMessage request = new RequestVote(term, cluster.self(), log.lastIndex(), log.lastTerm(), purpose);
        for (int peer = 0; peer < cluster.size(); peer++) {
            if (state.awaits(peer)) {
                effects.send(cluster.name(peer), request);
            }
        }
    }

    /** Handles RequestVote (Figure 2). {@code before} is the state before the server adopted the request's term. */
    RaftState requestVote(RaftState before, RaftState state, RequestVote request, long nowNanos, Effects effects) {
        if (request.purpose() == Purpose.PRE_VOTE) {
            preVote(state, request, nowNanos, effects);
            return state;
        }
        boolean steppedDown = before.role() != Role.FOLLOWER && before.currentTerm() < state.currentTerm();
        boolean granted = !terms.ignores(state, request, nowNanos)
                && rules.grantsVote(state, request, steppedDown);
        effects.send(request.candidate(), new VoteReply(state.currentTerm(), cluster.self(), granted));
        if (!granted) {
            return state;
        }
        RaftState voter = state.role() == Role.PRE_CANDIDATE ? terms.stepDown(state, effects) : state;
        effects.arm(RaftTimer.ELECTION);
        return voter.withVotedFor(request.candidate());
    }

    /** Responds to a pre-vote request (thesis §9.6). The server's own vote in this term does not matter. */
    private void preVote(RaftState state, RequestVote request, long nowNanos, Effects effects) {
        boolean granted = rules.grantsPreVote(state, request, terms.hearsLeader(state, nowNanos));
        effects.send(request.candidate(), new VoteReply(granted ? request.term() : state.currentTerm(), cluster.self(),
                granted, Purpose.PRE_VOTE));
    }

    /** Counts a vote for this candidate (§5.2). */
    RaftState voteReply(RaftState state, VoteReply reply, long nowNanos, Effects effects) {
        if (reply.purpose() == Purpose.PRE_VOTE) {
            return preVoteReply(state, reply, nowNanos, effects);
        }
        if (state.role() != Role.CANDIDATE || !rules.countsVoteReply(reply.term(), state.currentTerm())) {
            return state;
        }
        return becomeLeaderIfElected(counted(state, reply), nowNanos, effects);
    }

    private RaftState preVoteReply(RaftState state, VoteReply reply, long nowNanos, Effects effects) {
        long expectedTerm = reply.granted() ? state.currentTerm() + 1 : state.currentTerm();
        if (state.role() != Role.PRE_CANDIDATE || reply.term() != expectedTerm) {
            return state;
        }
        RaftState preCandidate = counted(state, reply);
        return won(preCandidate) ? startElection(preCandidate, Purpose.ELECTION, nowNanos, effects) : preCandidate;
    }

    private RaftState counted(RaftState state, VoteReply reply) {
        Votes votes = reply.granted() ? state.votes().grant(reply.voter()) : state.votes();
        return state.withVotes(votes, state.unanswered() & ~ServerPositions.bit(cluster.position(reply.voter())));
    }

    private boolean won(RaftState candidate) {
        if (candidate.votes() instanceof JointVotes joint) {
            return joint.won();
        }
        Voters voters = cluster.voters(rules.candidateMembership(candidate));
        return 2 * candidate.votes().count() > Long.bitCount(voters.all());
    }

    /** Becomes leader with the votes of a majority, and announces it with a heartbeat (§5.2). */
    private RaftState becomeLeaderIfElected(RaftState candidate, long nowNanos, Effects effects) {
        if (!won(candidate)) {
            return candidate;
        }
        if (features.checkQuorum()) {
            effects.arm(RaftTimer.ELECTION);
        } else {
            effects.cancel(RaftTimer.ELECTION);
        }
        effects.arm(RaftTimer.HEARTBEAT);
        RaftState leader = rules.startLeading(candidate.leading(cluster.self(), noVotes), effects);
        return replication.begin(leader, nowNanos, effects);
    }
}
