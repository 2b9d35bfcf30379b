package dev.heddle.examples.opendaylight;

import dev.heddle.harness.invariant.NodeView;
import dev.heddle.invariants.raft.PlainLog;
import dev.heddle.invariants.raft.RaftLog;
import dev.heddle.invariants.raft.RaftView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.opendaylight.controller.cluster.raft.RaftState;
import org.opendaylight.controller.cluster.raft.ReplicatedLog;
import org.opendaylight.controller.cluster.raft.ReplicatedLogEntry;

/** A view of a server for the Raft invariants. Converts OpenDaylight's 0-based log indexes to 1-based indexes. */
record ReplicatedMapView(ReplicatedMap server, RaftState role, RaftLog log) implements RaftView {
    private static final NodeView NOTHING = field -> {};

    /** Returns a view of the server, or an empty view if the server has not finished recovery. */
    static NodeView of(ReplicatedMap server) {
        return server.raft().getCurrentBehavior() == null
                ? NOTHING
                : new ReplicatedMapView(
                        server, server.raft().getCurrentBehavior().state(), copy(server.raft().getReplicatedLog()));
    }

    private static RaftLog copy(ReplicatedLog log) {
        List<PlainLog.Entry> entries = new ArrayList<>();
        for (long index = log.getSnapshotIndex() + 1; index <= log.lastIndex(); index++) {
            ReplicatedLogEntry entry = log.get(index);
            entries.add(new PlainLog.Entry(entry.getTerm(), entry.getData() instanceof Put put ? put : "no-op"));
        }
        long termBefore = log.getSnapshotIndex() < 0 ? RaftLog.UNKNOWN_TERM : log.getSnapshotTerm();
        return new PlainLog(log.getSnapshotIndex() + 2, termBefore, entries);
    }

    @Override
    public long term() {
        return server.raft().getTermInformation().getCurrentTerm();
    }

    @Override
    public String votedFor() {
        return server.raft().getTermInformation().getVotedFor();
    }

    @Override
    public boolean leader() {
        return role == RaftState.Leader || role == RaftState.PreLeader || role == RaftState.IsolatedLeader;
    }

    @Override
    public long commitIndex() {
        return server.raft().getCommitIndex() + 1;
    }

    @Override
    public long lastApplied() {
        return server.raft().getLastApplied() + 1;
    }

    @Override
    public Object incarnation() {
        return server;
    }

    @Override
    public void fields(BiConsumer<String, Object> field) {
        field.accept("role", role);
        field.accept("term", term());
        field.accept("votedFor", votedFor() == null ? "none" : votedFor());
        field.accept("log", log);
        field.accept("commitIndex", commitIndex());
        field.accept("map", server.map());
    }
}
