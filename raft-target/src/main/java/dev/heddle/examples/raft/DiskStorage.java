package dev.heddle.examples.raft;

import dev.heddle.api.experimental.Disk;
import dev.heddle.raft.storage.JournalRecord;
import dev.heddle.raft.storage.Recovered;
import dev.heddle.raft.storage.Storage;
import dev.heddle.raft.storage.StorageException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * A server's storage on the simulated disk of its node. A torn record and everything after it were never synced, and
 * are discarded.
 */
record DiskStorage(Disk disk) implements Storage {
    @Override
    public void write(JournalRecord record) {
        try {
            disk.write(record);
        } catch (UncheckedIOException e) {
            throw failure(e);
        }
    }

    @Override
    public void sync() {
        try {
            disk.sync();
        } catch (UncheckedIOException e) {
            throw failure(e);
        }
    }

    @Override
    public Recovered recover() {
        try {
            return readAll();
        } catch (UncheckedIOException e) {
            throw failure(e);
        }
    }

    private Recovered readAll() {
        Recovered recovered = Recovered.nothing();
        List<Object> records = disk.records();
        for (int i = 0; i < records.size(); i++) {
            if (Disk.isTorn(records.get(i))) {
                disk.truncate(i);
                return recovered;
            }
            recovered = recovered.and((JournalRecord) records.get(i));
        }
        return recovered;
    }

    private static StorageException failure(UncheckedIOException cause) {
        return new StorageException("the disk failed", cause);
    }
}
