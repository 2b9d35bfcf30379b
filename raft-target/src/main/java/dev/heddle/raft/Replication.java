package dev.heddle.raft;

import dev.heddle.raft.AppendEntriesReply.Conflict;
import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.config.RaftTimer;
import dev.heddle.raft.log.Entries;
import dev.heddle.raft.log.Entry;
import dev.heddle.raft.log.Log;
import dev.heddle.raft.log.LogCommand;
import dev.heddle.raft.log.Membership;
import dev.heddle.raft.log.NoOp;
import dev.heddle.raft.quorum.Progress;

/** Replication and commitment on a leader (Figure 2, "Leaders"; §5.3, §5.4.2, §6, §7). */
final class Replication {

    private final ServerPositions cluster;
    private final RaftFeatures features;
    private final Rules rules;
    private final Terms terms;
    private final Snapshots snapshots;
    private final Reads reads;

    Replication(RaftSetup setup, ServerPositions cluster, Terms terms, Snapshots snapshots) {
        this.cluster = cluster;
        this.features = setup.features();
        this.rules = setup.rules();
        this.terms = terms;
        this.snapshots = snapshots;
        this.reads = new Reads(setup, cluster);
    }

    /**
     * Sends a new leader's initial heartbeat (§5.2) and resumes any unfinished membership change. If the latest
     * membership is uncommitted, appends a no-op, because entries from earlier terms cannot be committed by counting
     * replicas (§5.4.2).
     */
    RaftState begin(RaftState elected, long nowNanos, Effects effects) {
        RaftState leader = heartbeat(elected, nowNanos, effects);
        Membership latest = leader.log().membership();
        if (leader.log().membershipIndex() > leader.commitIndex()) {
            return append(leader, NoOp.INSTANCE, nowNanos, effects);
        }
        return latest != null && latest.joint() ? append(leader, latest.settled(), nowNanos, effects) : leader;
    }

    /** Sends empty AppendEntries to all peers, which prevents them from starting an election (§5.2). */
    RaftState heartbeat(RaftState leader, long nowNanos, Effects effects) {
        RaftState begun = features.lease().on() ? reads.nextRound(leader, nowNanos) : leader;
        return send(begun, peers(begun), 0, effects);
    }

    /** Retries RPCs that have not been answered in time (§5.1). */
    RaftState retry(RaftState leader, Effects effects) {
        return send(leader, leader.unanswered() & peers(leader), Raft.MAX_BATCH_SIZE, effects);
    }

    /** Appends a command to the log and replicates it (§5.3). */
    RaftState append(RaftState leader, LogCommand command, long nowNanos, Effects effects) {
        RaftState appended = leader.withLog(leader.log().append(new Entry(leader.currentTerm(), command)));
        return advanceCommitIndex(replicateToLagging(appended, effects), nowNanos, effects);
    }

    /** Handles a read, which must reflect all commands committed before it arrived (thesis §6.4). */
    RaftState read(RaftState leader, long requestId, long nowNanos, Effects effects) {
        RaftState updated = reads.add(leader, requestId, nowNanos, effects);
        if (updated.leadership().rounds().current() > leader.leadership().rounds().current()) {
            return reads.answerConfirmed(send(updated, peers(updated), 0, effects), effects);
        }
        boolean needsEntry = updated != leader && updated.log().lastTerm() != updated.currentTerm();
        return needsEntry ? append(updated, NoOp.INSTANCE, nowNanos, effects) : updated;
    }

    /** Sends entries to the peers whose nextIndex is within the leader's log (Figure 2, leaders; §5.3). */
    private RaftState replicateToLagging(RaftState leader, Effects effects) {
        long lagging = 0;
        for (long left = peers(leader); left != 0; left &= left - 1) {
            int peer = Long.numberOfTrailingZeros(left);
            if (leader.log().lastIndex() >= leader.progress().nextIndex(peer)) {
                lagging |= ServerPositions.bit(peer);
            }
        }
        return send(leader, lagging, Raft.MAX_BATCH_SIZE, effects);
    }

    /** Sends AppendEntries or a snapshot chunk to these peers. Peers with the same nextIndex share one message. */
    private RaftState send(RaftState leader, long peers, int maxEntries, Effects effects) {
        AppendEntries request = null;
        for (long left = peers; left != 0; left &= left - 1) {
            int peer = Long.numberOfTrailingZeros(left);
            long nextIndex = leader.progress().nextIndex(peer);
            if (nextIndex <= leader.log().baseIndex()) {
                if (maxEntries > 0) {
                    AppendEntries instead = rules.appendInsteadOfSnapshot(leader, maxEntries);
                    effects.send(cluster.name(peer), instead == null ? snapshots.nextChunk(leader, peer) : instead);
                    continue;
                }
                nextIndex = leader.log().baseIndex() + 1;
            }
            if (request == null || request.prevLogIndex() != nextIndex - 1) {
                request = appendEntriesFrom(leader, nextIndex, maxEntries, peer);
            }
            effects.send(cluster.name(peer), request);
        }
        return leader.withUnanswered(leader.unanswered() | peers);
    }

    private AppendEntries appendEntriesFrom(RaftState leader, long nextIndex, int maxEntries, int peer) {
        Log log = leader.log();
        if (nextIndex < 1 || nextIndex > log.lastIndex() + 1) {
            throw new IllegalStateException("nextIndex of " + cluster.name(peer) + " is " + nextIndex
                    + " but the leader's last index is " + log.lastIndex());
        }
        Entries entries = maxEntries == 0 ? Entries.none() : log.entriesFrom(nextIndex, maxEntries);
        return new AppendEntries(leader.currentTerm(), cluster.self(), nextIndex - 1, log.termAt(nextIndex - 1),
                entries, leader.commitIndex(), leader.leadership().tag(features.lease().on()));
    }

    /**
     * Handles a reply to AppendEntries: advances nextIndex and matchIndex on success, and backs up on failure (§5.3).
     */
    RaftState appendEntriesReply(RaftState state, AppendEntriesReply reply, long nowNanos, Effects effects) {
        if (state.role() != Role.LEADER || reply.term() < state.currentTerm()) {
            return state;
        }
        int peer = cluster.position(reply.follower());
        RaftState heard = reads.answered(heardFrom(state, peer), peer, reply.round());
        long unanswered = heard.unanswered() & ~ServerPositions.bit(peer);
        RaftState replied;
        if (reply.success()) {
            Progress progress = heard.progress().acknowledged(peer, reply.matchIndex());
            replied = advanceCommitIndex(continueReplication(heard.withProgress(progress, unanswered), peer, effects),
                    nowNanos, effects);
        } else {
            Progress progress = backedUp(heard, peer, reply.conflict());
            replied = replicateTo(heard.withProgress(progress, unanswered), peer, effects);
        }
        return replied.leadership().reads().isEmpty() ? replied : reads.answerConfirmed(replied, effects);
    }

    /** Moves nextIndex back by one entry, or as far as the follower's hint allows (§5.3). */
    private static Progress backedUp(RaftState leader, int peer, Conflict conflict) {
        if (conflict.index() == 0) {
            return leader.progress().backedUp(peer);
        }
        Log log = leader.log();
        long last = Math.min(leader.progress().nextIndex(peer) - 1, log.lastIndex());
        while (last > log.baseIndex() && log.termAt(last) > conflict.term()) {
            last--;
        }
        boolean hasTerm = conflict.term() > 0 && last > log.baseIndex() && log.termAt(last) == conflict.term();
        return leader.progress().backedUpTo(peer, hasTerm ? last + 1 : conflict.index());
    }

    /**
     * Handles a reply to InstallSnapshot (§7). Resumes log replication if the snapshot is installed. Otherwise sends
     * the next chunk only if the follower has made progress, so duplicate replies cause no traffic.
     */
    RaftState installSnapshotReply(RaftState state, InstallSnapshotReply reply, long nowNanos, Effects effects) {
        if (state.role() != Role.LEADER || reply.term() < state.currentTerm()) {
            return state;
        }
        int peer = cluster.position(reply.follower());
        RaftState heard = heardFrom(state, peer);
        Progress progress = snapshots.progressAfter(heard, peer, reply);
        if (reply.installed()) {
            RaftState installed = heard.withProgress(progress, heard.unanswered() & ~ServerPositions.bit(peer));
            return advanceCommitIndex(continueReplication(installed, peer, effects), nowNanos, effects);
        }
        boolean further = progress.snapshotOffset(peer) > heard.progress().snapshotOffset(peer);
        RaftState updated = heard.withProgress(progress);
        return further ? replicateTo(updated, peer, effects) : updated;
    }

    /**
     * Sends a peer its missing entries. If the peer is up to date and is the target of a leadership transfer, sends
     * {@link TimeoutNow} instead (thesis §3.10).
     */
    private RaftState continueReplication(RaftState leader, int peer, Effects effects) {
        if (leader.log().lastIndex() >= leader.progress().nextIndex(peer)) {
            return replicateTo(leader, peer, effects);
        }
        boolean isTransferTarget = cluster.name(peer).equals(leader.leadership().transferTo());
        return isTransferTarget ? sendTimeoutNow(leader, peer, effects) : leader;
    }

    private RaftState replicateTo(RaftState leader, int peer, Effects effects) {
        return send(leader, ServerPositions.bit(peer) & peers(leader), Raft.MAX_BATCH_SIZE, effects);
    }

    /** Sends AppendEntries or a snapshot chunk to the given servers immediately, even if they are up to date. */
    RaftState replicateToAll(RaftState leader, long servers, Effects effects) {
        return send(leader, servers, Raft.MAX_BATCH_SIZE, effects);
    }

    /**
     * Brings the transfer target up to date, then sends it {@link TimeoutNow} (thesis §3.10). The leader accepts no
     * commands during the transfer.
     */
    RaftState transfer(RaftState leader, String to, Effects effects) {
        effects.arm(RaftTimer.ELECTION);
        int peer = cluster.position(to);
        RaftState transferring = leader.withLeadership(leader.leadership().transferringTo(to));
        return transferring.progress().matchIndex(peer) == transferring.log().lastIndex()
                ? sendTimeoutNow(transferring, peer, effects)
                : replicateTo(transferring, peer, effects);
    }

    private RaftState sendTimeoutNow(RaftState leader, int peer, Effects effects) {
        if (leader.progress().matchIndex(peer) < leader.log().lastIndex()) {
            return leader;
        }
        effects.send(cluster.name(peer), new TimeoutNow(leader.currentTerm(), cluster.self()));
        return leader.withLeadership(leader.leadership().afterTimeoutNow());
    }

    /**
     * Abandons a leadership transfer after an election timeout (thesis §3.10), and steps down if no majority has
     * replied during that time (thesis §6.2).
     */
    RaftState electionTimeout(RaftState leader, Effects effects) {
        RaftState remaining = leader.leadership().transferTo() == null
                ? leader : leader.withLeadership(leader.leadership().transferringTo(null));
        if (!features.checkQuorum()) {
            return remaining;
        }
        boolean majority =
                voters(leader).majority(leader.leadership().heard() | ServerPositions.bit(cluster.selfPosition()));
        if (rules.stepsDownWithoutQuorum(majority)) {
            return terms.stepDown(leader, effects);
        }
        effects.arm(RaftTimer.ELECTION);
        return remaining.withLeadership(remaining.leadership().withHeard(0));
    }

    private RaftState heardFrom(RaftState leader, int peer) {
        Leadership leadership = leader.leadership();
        return features.checkQuorum()
                ? leader.withLeadership(leadership.withHeard(leadership.heard() | ServerPositions.bit(peer)))
                : leader;
    }

    /**
     * Advances commitIndex to the last entry replicated on a majority, if that entry is from the current term
     * (Figure 2, leaders; §5.4.2).
     */
    private RaftState advanceCommitIndex(RaftState leader, long nowNanos, Effects effects) {
        if (leader.commitIndex() >= leader.log().lastIndex()) {
            return leader;
        }
        long[] matchIndexes = leader.progress().matchIndexes(cluster.selfPosition(), leader.log().lastIndex());
        long index = voters(leader).reached(matchIndexes, rules);
        return index > leader.commitIndex()
                && rules.commitsByCounting(leader.log().termAt(index), leader.currentTerm())
                        ? committed(leader.withCommitIndex(index), nowNanos, effects)
                        : leader;
    }

    /**
     * Continues the work that was waiting for a commit. Appends the new membership once the joint membership is
     * committed, steps down once this leader's removal is committed (§6), or starts a heartbeat round for pending reads
     * (thesis §6.4).
     */
    private RaftState committed(RaftState leader, long nowNanos, Effects effects) {
        Membership latest = leader.log().membership();
        if (latest != null && latest.joint() && leader.commitIndex() >= leader.log().membershipIndex()) {
            return append(leader, latest.settled(), nowNanos, effects);
        }
        if (!voters(leader).has(cluster.selfPosition()) && leader.commitIndex() >= leader.log().membershipIndex()) {
            return terms.stepDown(leader, effects);
        }
        if (leader.leadership().reads().isEmpty()) {
            return leader;
        }
        RaftState reading = reads.startWaiting(leader, nowNanos);
        return reading == leader ? leader : reads.answerConfirmed(send(reading, peers(reading), 0, effects), effects);
    }

    private Voters voters(RaftState leader) {
        return cluster.voters(rules.leaderMembership(leader));
    }

    /** Returns the servers to replicate to: the other members and the new servers that are catching up (§6). */
    private long peers(RaftState leader) {
        return (voters(leader).all() | leader.leadership().learners()) & ~ServerPositions.bit(cluster.selfPosition());
    }
}
