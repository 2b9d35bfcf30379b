package dev.heddle.examples.consensus;

import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A store that journals each call. Nothing is durable before a flush, and the log is compacted when it is read. */
record MicroRaftStore(Journal journal) implements RaftStore {
    private static final RaftModelFactory FACTORY = new DefaultRaftModelFactory();

    private record Truncated(long fromIndex) implements Serializable {}

    private record ChunksDeleted(long index) implements Serializable {}

    private void add(Object record) {
        journal.add(JavaSerialization.write(record));
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) throws IOException {
        add(state);
        flush();
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) throws IOException {
        add(members);
        flush();
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState term) throws IOException {
        add(term);
        flush();
    }

    /** Serves the releases whose interface has this method instead of the next. */
    public void persistLogEntry(LogEntry entry) {
        add(entry);
    }

    public void persistLogEntries(List<LogEntry> entries) {
        entries.forEach(this::add);
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {
        add(chunk);
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        add(new Truncated(index));
    }

    public void truncateLogEntriesUntil(long index) {}

    public void deleteSnapshotChunks(long index, int count) {
        add(new ChunksDeleted(index));
    }

    @Override
    public void flush() throws IOException {
        journal.sync();
    }

    /** Returns the state in the journal, or empty if the member has never started. */
    Optional<RestoredRaftState> restore() throws IOException {
        Replay replay = new Replay();
        for (byte[] record : journal.found) {
            replay.apply(JavaSerialization.read(record));
        }
        if (replay.self == null || replay.members == null) {
            return Optional.empty();
        }
        long firstIndex = replay.snapshot == null ? 0 : replay.snapshot.getIndex() + 1;
        return Optional.of(new RestoredRaftState(replay.self, replay.members, replay.term, replay.snapshot,
                new ArrayList<>(replay.entries.tailMap(firstIndex).values())));
    }

    private static final class Replay {
        final TreeMap<Long, LogEntry> entries = new TreeMap<>();
        final TreeMap<Long, TreeMap<Integer, SnapshotChunk>> chunks = new TreeMap<>();
        RaftTermPersistentState term = FACTORY.createRaftTermPersistentStateBuilder().setTerm(0).build();
        RaftEndpointPersistentState self;
        RaftGroupMembersView members;
        SnapshotEntry snapshot;

        void apply(Object record) {
            if (record instanceof RaftEndpointPersistentState state) {
                self = state;
            } else if (record instanceof RaftGroupMembersView view) {
                members = view;
            } else if (record instanceof RaftTermPersistentState state) {
                term = state;
            } else if (record instanceof Truncated truncated) {
                entries.tailMap(truncated.fromIndex).clear();
            } else if (record instanceof ChunksDeleted deleted) {
                chunks.remove(deleted.index);
            } else if (record instanceof SnapshotChunk chunk) {
                addChunk(chunk);
            } else {
                entries.put(((LogEntry) record).getIndex(), (LogEntry) record);
            }
        }

        private void addChunk(SnapshotChunk chunk) {
            TreeMap<Integer, SnapshotChunk> parts = chunks.computeIfAbsent(chunk.getIndex(), index -> new TreeMap<>());
            parts.put(chunk.getSnapshotChunkIndex(), chunk);
            if (parts.size() == chunk.getSnapshotChunkCount()) {
                snapshot = FACTORY.createSnapshotEntryBuilder().setIndex(chunk.getIndex()).setTerm(chunk.getTerm())
                        .setGroupMembersView(chunk.getGroupMembersView())
                        .setSnapshotChunks(new ArrayList<>(parts.values())).build();
            }
        }
    }
}
