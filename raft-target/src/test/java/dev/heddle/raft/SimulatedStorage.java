package dev.heddle.raft;

import dev.heddle.raft.storage.JournalRecord;
import dev.heddle.raft.storage.Recovered;
import dev.heddle.raft.storage.Storage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A journal that can crash its server in the middle of a step. Some unsynced records may survive a crash. */
final class SimulatedStorage implements Storage {

    /** A simulated server crash, as opposed to a storage failure. */
    static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1;

        Crash() {
            super(null, null, false, false);
        }
    }

    private final List<JournalRecord> unsynced = new ArrayList<>();
    private Recovered synced = Recovered.nothing();
    private int callsUntilCrash = -1;

    /** Lets the given number of writes and syncs succeed, then crashes the server on the next call. */
    void crashAfter(int calls) {
        callsUntilCrash = calls;
    }

    void neverCrash() {
        callsUntilCrash = -1;
    }

    private void count() {
        if (callsUntilCrash == 0) {
            throw new Crash();
        }
        callsUntilCrash--;
    }

    @Override
    public void write(JournalRecord record) {
        count();
        unsynced.add(record);
    }

    @Override
    public void sync() {
        count();
        synced = recover();
        unsynced.clear();
    }

    @Override
    public Recovered recover() {
        Recovered all = synced;
        for (JournalRecord record : unsynced) {
            all = all.and(record);
        }
        return all;
    }

    /** Simulates a crash that keeps the synced records and a random prefix of the unsynced records. */
    void crash(Random random) {
        int kept = random.nextInt(unsynced.size() + 1);
        for (int i = 0; i < kept; i++) {
            synced = synced.and(unsynced.get(i));
        }
        unsynced.clear();
        callsUntilCrash = -1;
    }
}
