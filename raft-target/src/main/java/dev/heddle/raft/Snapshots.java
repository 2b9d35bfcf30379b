package dev.heddle.raft;

import dev.heddle.raft.log.Log;
import dev.heddle.raft.log.Membership;
import dev.heddle.raft.log.Snapshot;
import dev.heddle.raft.quorum.Progress;

/** Log compaction: takes snapshots, sends them in chunks and installs them (§7, Figure 13). */
final class Snapshots {

    private final ServerPositions cluster;
    private final Rules rules;
    private final Terms terms;
    private final int chunk;

    Snapshots(RaftSetup setup, ServerPositions cluster, Terms terms) {
        this.cluster = cluster;
        this.rules = setup.rules();
        this.terms = terms;
        this.chunk = setup.features().snapshotChunk();
    }

    /** Replaces the applied part of the log with a snapshot of the state machine. */
    RaftState take(RaftState state, String data) {
        Log log = state.log();
        long index = state.lastApplied();
        if (index <= log.baseIndex()) {
            return state;
        }
        Membership membership = cluster.membership(rules.snapshotMembership(log, index));
        return state.withLog(log.startingWith(new Snapshot(index, log.termAt(index), membership, data)))
                .withProgress(state.progress().withoutSnapshotOffsets());
    }

    /** Returns the next chunk of the leader's snapshot for a follower. */
    InstallSnapshot nextChunk(RaftState leader, int peer) {
        Snapshot snapshot = leader.log().snapshot();
        String data = snapshot.data();
        int offset = Math.min(leader.progress().snapshotOffset(peer), data.length());
        int end = (int) Math.min((long) offset + chunk, data.length());
        return new InstallSnapshot(leader.currentTerm(), cluster.self(), snapshot.lastIndex(), snapshot.lastTerm(),
                snapshot.membership(), offset, data.substring(offset, end), end == data.length());
    }

    /** Collects the chunks of the leader's snapshot, and installs it when the last chunk arrives (Figure 13). */
    RaftState install(RaftState before, InstallSnapshot request, long nowNanos, Effects effects) {
        if (request.term() < before.currentTerm()) {
            if (rules.answersStaleLeader()) {
                reply(before, request, false, 0, effects);
            }
            return before;
        }
        RaftState state = terms.recogniseLeader(before, request.leader(), nowNanos, effects);
        if (!rules.acceptsSnapshot(state.log(), request.lastIndex(), state.commitIndex())) {
            reply(state, request, true, 0, effects);
            return state;
        }
        IncomingSnapshot incoming = state.extensions().incoming();
        boolean sameSnapshot = incoming != null && incoming.isOf(request);
        String held = sameSnapshot ? incoming.data() : "";
        boolean older = incoming != null && incoming.leaderTerm() == request.term()
                && incoming.lastIndex() > request.lastIndex();
        if (older || request.offset() != held.length()) {
            reply(state, request, false, held.length(), effects);
            return state;
        }
        String data = held.concat(request.data());
        if (!request.done()) {
            reply(state, request, false, data.length(), effects);
            return state.withExtensions(state.extensions().withIncoming(
                    new IncomingSnapshot(request.term(), request.lastIndex(), data)));
        }
        reply(state, request, true, 0, effects);
        Snapshot snapshot = new Snapshot(request.lastIndex(), request.lastTerm(), request.membership(), data);
        return state.withExtensions(state.extensions().withIncoming(null))
                .withLog(rules.installSnapshot(state.log(), snapshot))
                .withCommitIndex(snapshot.lastIndex());
    }

    private void reply(RaftState state, InstallSnapshot request, boolean installed, int nextOffset, Effects effects) {
        effects.send(request.leader(), new InstallSnapshotReply(
                state.currentTerm(), cluster.self(), request.lastIndex(), installed, nextOffset));
    }

    /** Returns the leader's progress after a follower's reply. Ignores offsets that refer to an earlier snapshot. */
    Progress progressAfter(RaftState leader, int peer, InstallSnapshotReply reply) {
        Progress progress = leader.progress();
        if (reply.installed()) {
            return progress.acknowledged(peer, reply.lastIndex()).snapshotFrom(peer, 0);
        }
        return reply.lastIndex() == leader.log().baseIndex()
                ? progress.snapshotFrom(peer, reply.nextOffset())
                : progress;
    }
}
