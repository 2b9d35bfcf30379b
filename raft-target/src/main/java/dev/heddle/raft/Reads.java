package dev.heddle.raft;

import dev.heddle.raft.Leadership.Read;
import dev.heddle.raft.client.RequestOutcome;
import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.quorum.Rounds;
import java.util.ArrayList;
import java.util.List;

/**
 * Read-only queries that bypass the log (thesis §6.4). A leader that has committed an entry from its own term answers a
 * read after a majority has confirmed its leadership, or immediately if it holds a lease.
 */
final class Reads {

    private final ServerPositions cluster;
    private final RaftFeatures features;
    private final Rules rules;
    private final long leaseNanos;

    Reads(RaftSetup setup, ServerPositions cluster) {
        this.cluster = cluster;
        this.features = setup.features();
        this.rules = setup.rules();
        this.leaseNanos = rules.leaseNanos(
                setup.timing().electionMin().toNanos(), features.lease().maxDrift().toNanos());
    }

    /**
     * Adds a read. It is answered immediately under a lease; otherwise it waits for a new heartbeat round or for a
     * committed entry from this term.
     */
    RaftState add(RaftState leader, long requestId, long nowNanos, Effects effects) {
        if (!rules.servesReads(leader)) {
            return leader.withLeadership(leader.leadership().with(new Read(requestId, 0)));
        }
        if (holdsLease(leader, nowNanos)) {
            effects.answer(requestId, RequestOutcome.Plain.READ_NOW);
            return leader;
        }
        RaftState begun = nextRound(leader, nowNanos);
        Leadership leadership = begun.leadership();
        return begun.withLeadership(leadership.with(new Read(requestId, leadership.rounds().current())));
    }

    /** Starts a new heartbeat round. */
    RaftState nextRound(RaftState leader, long nowNanos) {
        Leadership leadership = leader.leadership();
        Rounds rounds = leadership.rounds() == Rounds.NONE ? Rounds.of(cluster.size()) : leadership.rounds();
        return leader.withLeadership(leadership.withRounds(rounds.next(nowNanos)));
    }

    /** Starts a round for the reads that were waiting for an entry from this term to commit. */
    RaftState startWaiting(RaftState leader, long nowNanos) {
        List<Read> reads = leader.leadership().reads();
        if (reads.stream().noneMatch(read -> read.round() == 0) || !rules.servesReads(leader)) {
            return leader;
        }
        RaftState begun = nextRound(leader, nowNanos);
        long round = begun.leadership().rounds().current();
        return begun.withLeadership(begun.leadership().withReads(
                reads.stream().map(read -> read.round() == 0 ? new Read(read.requestId(), round) : read).toList()));
    }

    /** Records a server's reply to the given heartbeat round. */
    RaftState answered(RaftState leader, int peer, long round) {
        Leadership leadership = leader.leadership();
        return round == 0 ? leader
                : leader.withLeadership(leadership.withRounds(leadership.rounds().answered(peer, round)));
    }

    /** Answers the reads that a majority has confirmed. */
    RaftState answerConfirmed(RaftState leader, Effects effects) {
        Leadership leadership = leader.leadership();
        List<Read> left = new ArrayList<>();
        for (Read read : leadership.reads()) {
            if (read.round() > 0 && isConfirmed(leader, read.round())) {
                effects.answer(read.requestId(), RequestOutcome.Plain.READ_NOW);
            } else {
                left.add(read);
            }
        }
        return left.size() == leadership.reads().size()
                ? leader : leader.withLeadership(leadership.withReads(List.copyOf(left)));
    }

    private boolean isConfirmed(RaftState leader, long round) {
        long confirming = ServerPositions.bit(cluster.selfPosition());
        for (int server = 0; server < cluster.size(); server++) {
            if (rules.confirmsRead(leader.leadership().rounds().answeredBy(server), round)) {
                confirming |= ServerPositions.bit(server);
            }
        }
        return voters(leader).majority(confirming);
    }

    /**
     * Returns true if the leader holds a lease: servers that acknowledged a round vote for no other candidate until an
     * election timeout after the round began (thesis §6.4.1). A leader that has sent {@link TimeoutNow} has no lease,
     * because servers may vote for the transfer target immediately.
     */
    private boolean holdsLease(RaftState leader, long nowNanos) {
        Leadership leadership = leader.leadership();
        Rounds rounds = leadership.rounds();
        if (!features.lease().on() || leadership.timeoutNowSent() || rounds.current() == 0) {
            return false;
        }
        long round = voters(leader).reached(
                rounds.allAnswered(cluster.selfPosition()), Rules.correct());
        return rounds.remembers(round) && nowNanos - rounds.startNanos(round) < leaseNanos;
    }

    private Voters voters(RaftState leader) {
        return cluster.voters(rules.leaderMembership(leader));
    }
}
