package dev.heddle.examples.consensus;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.EnumOutter;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** A log for SOFAJRaft in pure Java, as its own needs RocksDB. Each change is one record in a journal. */
final class JRaftLog implements LogStorage {
    private static final int HEADER_BYTES = 1 + Long.BYTES;
    private static final byte[] NO_ENTRY = {};

    private enum Change {
        APPEND, DROP_BEFORE, DROP_AFTER, RESET
    }

    private final TreeMap<Long, byte[]> entries = new TreeMap<>();
    private LogStorageOptions options;
    private Journal journal;
    private long firstIndex = 1;

    @Override
    public synchronized boolean init(LogStorageOptions given) {
        options = given;
        try {
            journal = new Journal(Path.of("/data/log/journal"));
        } catch (IOException unreadable) {
            return false;
        }
        journal.found.forEach(this::apply);
        entries.keySet().stream().map(this::getEntry)
                .filter(entry -> entry.getType() == EnumOutter.EntryType.ENTRY_TYPE_CONFIGURATION)
                .forEach(this::addConfiguration);
        return true;
    }

    private void addConfiguration(LogEntry entry) {
        Configuration old = entry.getOldPeers() == null
                ? new Configuration()
                : new Configuration(entry.getOldPeers(), entry.getOldLearners());
        options.getConfigurationManager().add(
                new ConfigurationEntry(entry.getId(), new Configuration(entry.getPeers(), entry.getLearners()), old));
    }

    private void apply(byte[] record) {
        long index = ByteBuffer.wrap(record).getLong(1);
        switch (Change.values()[record[0]]) {
            case APPEND -> entries.put(index, Arrays.copyOfRange(record, HEADER_BYTES, record.length));
            case DROP_AFTER -> entries.tailMap(index + 1).clear();
            case DROP_BEFORE -> {
                entries.headMap(index).clear();
                firstIndex = index;
            }
            case RESET -> {
                entries.clear();
                firstIndex = index;
            }
        }
    }

    private void add(Change change, long index, byte[] entry) {
        byte[] record = ByteBuffer.allocate(HEADER_BYTES + entry.length).put((byte) change.ordinal()).putLong(index)
                .put(entry).array();
        journal.add(record);
        apply(record);
    }

    private boolean sync() {
        try {
            journal.sync();
            return true;
        } catch (IOException unwritable) {
            return false;
        }
    }

    @Override
    public void shutdown() {}

    @Override
    public synchronized long getFirstLogIndex() {
        return firstIndex;
    }

    @Override
    public synchronized long getLastLogIndex() {
        return entries.isEmpty() ? firstIndex - 1 : entries.lastKey();
    }

    @Override
    public synchronized LogEntry getEntry(long index) {
        byte[] entry = entries.get(index);
        return entry == null ? null : options.getLogEntryCodecFactory().decoder().decode(entry);
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public synchronized int appendEntries(List<LogEntry> batch) {
        for (LogEntry entry : batch) {
            add(Change.APPEND, entry.getId().getIndex(), options.getLogEntryCodecFactory().encoder().encode(entry));
        }
        return sync() ? batch.size() : 0;
    }

    @Override
    public synchronized boolean truncatePrefix(long firstKept) {
        add(Change.DROP_BEFORE, firstKept, NO_ENTRY);
        return sync();
    }

    @Override
    public synchronized boolean truncateSuffix(long lastKept) {
        add(Change.DROP_AFTER, lastKept, NO_ENTRY);
        return sync();
    }

    @Override
    public synchronized boolean reset(long nextIndex) {
        add(Change.RESET, nextIndex, NO_ENTRY);
        return sync();
    }
}
