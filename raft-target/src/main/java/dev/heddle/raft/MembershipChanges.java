package dev.heddle.raft;

import dev.heddle.raft.client.ChangeMembership;
import dev.heddle.raft.client.RequestOutcome;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.log.Membership;
import java.util.ArrayList;
import java.util.List;

/**
 * The first phase of a membership change (§6). New servers first catch up as non-voting members, so that they do not
 * delay commits once they count towards a majority (thesis §4.2.1).
 *
 * <p>The change begins after the first round that takes less than an election timeout. It is abandoned after
 * {@link #MAX_ROUNDS} slower rounds, or if a new server does not reply within an election timeout.
 */
final class MembershipChanges {

    static final int MAX_ROUNDS = 10;

    private final ServerPositions cluster;
    private final boolean checkQuorum;
    private final Rules rules;
    private final Replication replication;

    MembershipChanges(RaftSetup setup, ServerPositions cluster, Replication replication) {
        this.cluster = cluster;
        this.checkQuorum = setup.features().checkQuorum();
        this.rules = setup.rules();
        this.replication = replication;
    }

    /** Starts a change that the leader has accepted. */
    RaftState begin(RaftState leader, ChangeMembership change, long requestId, long nowNanos, Effects effects) {
        long learners = cluster.bits(change.servers())
                & ~cluster.voters(rules.leaderMembership(leader)).all() & ~ServerPositions.bit(cluster.selfPosition());
        CatchUp catchUp = CatchUp.of(requestId, change.servers(), learners, leader.log().lastIndex());
        return learners == 0 ? append(leader, catchUp, nowNanos, effects) : round(leader, catchUp, effects);
    }

    private RaftState round(RaftState leader, CatchUp catchUp, Effects effects) {
        armUnlessRunning(effects);
        return replication.replicateToAll(withCatchUp(leader, catchUp), catchUp.learners(), effects);
    }

    /** Starts the election timer, unless it is already running for the quorum check. */
    private void armUnlessRunning(Effects effects) {
        if (!checkQuorum) {
            effects.arm(RaftTimer.ELECTION);
        }
    }

    private RaftState append(RaftState leader, CatchUp catchUp, long nowNanos, Effects effects) {
        Membership current = cluster.membership(leader.log().membership());
        Membership first = rules.firstStep(current, catchUp.target());
        effects.answer(catchUp.requestId(), new RequestOutcome.Appended(leader.log().lastIndex() + 1));
        return replication.append(leader, first, nowNanos, effects);
    }

    /** Advances the catch-up phase after a new server has replied in the current term. Ignores other replies. */
    RaftState answered(RaftState leader, RaftMessage reply, long nowNanos, Effects effects) {
        CatchUp catchUp = leader.leadership().catchUp();
        if (catchUp == null || reply.term() < leader.currentTerm() || !catchUp.has(cluster.position(reply.from()))) {
            return leader;
        }
        CatchUp heard = catchUp.heardFrom(cluster.position(reply.from()));
        if (!heard.reached(leader.progress())) {
            return withCatchUp(leader, heard);
        }
        if (!heard.slow()) {
            return append(endCatchUp(leader, effects), heard, nowNanos, effects);
        }
        return heard.round() < MAX_ROUNDS
                ? round(leader, heard.nextRound(leader.log().lastIndex()), effects)
                : abort(leader, names(heard.learners()) + " did not catch up in " + MAX_ROUNDS + " rounds", effects);
    }

    /** Marks the current catch-up round as slow, or abandons the change if a new server has stopped replying. */
    RaftState electionTimeout(RaftState leader, Effects effects) {
        CatchUp catchUp = leader.leadership().catchUp();
        if (catchUp == null) {
            return leader;
        }
        if (catchUp.slow() && catchUp.silent() != 0) {
            return abort(leader, names(catchUp.silent()) + " does not answer", effects);
        }
        armUnlessRunning(effects);
        return withCatchUp(leader, catchUp.slower());
    }

    /** Abandons the catch-up phase, if there is one, and tells the client why. */
    RaftState abort(RaftState leader, String reason, Effects effects) {
        CatchUp catchUp = leader.leadership().catchUp();
        if (catchUp == null) {
            return leader;
        }
        effects.answer(catchUp.requestId(), new RequestOutcome.Refused(reason));
        return endCatchUp(leader, effects);
    }

    private RaftState endCatchUp(RaftState leader, Effects effects) {
        if (!checkQuorum) {
            effects.cancel(RaftTimer.ELECTION);
        }
        return withCatchUp(leader, null);
    }

    private static RaftState withCatchUp(RaftState leader, CatchUp catchUp) {
        return leader.withLeadership(leader.leadership().withCatchUp(catchUp));
    }

    private String names(long servers) {
        List<String> names = new ArrayList<>();
        for (long left = servers; left != 0; left &= left - 1) {
            names.add(cluster.name(Long.numberOfTrailingZeros(left)));
        }
        return String.join(", ", names);
    }
}
