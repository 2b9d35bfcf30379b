package dev.heddle.raft.storage;

import java.util.ArrayList;
import java.util.List;

/** An in-memory journal whose unsynced records are lost on {@link #crash()}. */
public final class InMemoryStorage implements Storage {

    private final List<JournalRecord> unsynced = new ArrayList<>();
    private Recovered synced = Recovered.nothing();

    @Override
    public void write(JournalRecord record) {
        unsynced.add(record);
    }

    @Override
    public void sync() {
        synced = recover();
        unsynced.clear();
    }

    /** Returns the synced records and, unless a crash discarded them, the unsynced ones. */
    @Override
    public Recovered recover() {
        Recovered all = synced;
        for (int i = 0; i < unsynced.size(); i++) {
            all = all.and(unsynced.get(i));
        }
        return all;
    }

    /** Simulates a crash by discarding all records written since the last sync. */
    public void crash() {
        unsynced.clear();
    }
}
