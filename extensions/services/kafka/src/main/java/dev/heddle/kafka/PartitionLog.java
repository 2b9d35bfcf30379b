package dev.heddle.kafka;

import dev.heddle.api.kafka.KafkaRecord;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.system.property.NodeDownException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** The committed records of a partition. They are read from the leader's files, without involving a broker. */
final class PartitionLog {
    private final TopicPartition name;
    private BrokerProcess leader;
    /** The log that was last read, its leader's epoch, and the offset up to which it was read. */
    private UnifiedLog log;
    private int readEpoch;
    private long endOffset;
    private List<KafkaRecord> committed = List.of();
    private List<KafkaRecord> notAborted = List.of();

    PartitionLog(TopicPartition name) {
        this.name = name;
    }

    /** Finds the leader, and reads its log if the log has changed. The result does not depend on earlier calls. */
    void update(List<BrokerProcess> running) {
        int epoch = 0;
        for (BrokerProcess broker : running) {
            epoch = Math.max(epoch, broker.leaderEpoch(name));
        }
        leader = null;
        for (BrokerProcess broker : running) {
            UnifiedLog led = broker.logIfLeader(name, epoch);
            if (led == null) {
                continue;
            }
            leader = broker;
            if (led != log || epoch != readEpoch || led.highWatermark() != endOffset) {
                log = led;
                readEpoch = epoch;
                endOffset = led.highWatermark();
                classify(readBatches());
            }
        }
    }

    private List<RecordBatch> readBatches() {
        try {
            return SimulatedJvm.withFilesOf(leader.name(), () -> {
                List<RecordBatch> batches = new ArrayList<>();
                try (Stream<Path> files = Files.list(log.dir().toPath())) {
                    for (Path segment : files.filter(file -> file.toString().endsWith(".log")).sorted().toList()) {
                        MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment))).batches()
                                .forEach(batches::add);
                    }
                }
                return batches.stream().filter(batch -> batch.lastOffset() < endOffset).toList();
            });
        } catch (Exception e) {
            throw new IllegalStateException("cannot read " + name + " on " + leader.name(), e);
        }
    }

    /** Groups the records in the given batches by the outcome of their transactions. */
    private void classify(List<RecordBatch> batches) {
        committed = new ArrayList<>();
        Map<Long, List<KafkaRecord>> byProducer = new HashMap<>();
        for (RecordBatch batch : batches) {
            List<KafkaRecord> open = byProducer.computeIfAbsent(batch.producerId(), any -> new ArrayList<>());
            if (batch.isControlBatch()) {
                if (ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.COMMIT) {
                    committed.addAll(open);
                }
                open.clear();
            } else {
                (batch.isTransactional() ? open : committed).addAll(recordsOf(batch, name, batch.baseOffset()));
            }
        }
        committed.sort(Comparator.comparingLong(KafkaRecord::offset));
        notAborted = Stream.concat(committed.stream(), byProducer.values().stream().flatMap(List::stream))
                .sorted(Comparator.comparingLong(KafkaRecord::offset)).toList();
    }

    /** Returns the records of a batch that is stored at the given offset. */
    static List<KafkaRecord> recordsOf(RecordBatch batch, TopicPartition place, long baseOffset) {
        List<KafkaRecord> records = new ArrayList<>();
        batch.forEach(record -> records.add(new KafkaRecord(place.topic(), place.partition(),
                baseOffset + record.offset() - batch.baseOffset(),
                KafkaRecord.text(Utils.toNullableArray(record.key())),
                KafkaRecord.text(Utils.toNullableArray(record.value())), textsOf(record.headers()))));
        return records;
    }

    static Map<String, String> textsOf(Header[] headers) {
        Map<String, String> texts = new TreeMap<>();
        Stream.of(headers).forEach(header -> texts.put(header.key(), KafkaRecord.text(header.value())));
        return Collections.unmodifiableMap(texts);
    }

    String leader() {
        return leader == null ? "none" : leader.name();
    }

    /**
     * Returns the records in offset order. Throws if the partition has no leader.
     *
     * @param withOpen true to include the records of open transactions
     */
    List<KafkaRecord> records(boolean withOpen) {
        if (leader == null) {
            throw new NodeDownException(List.of(), Clause.of("%s has no leader", name));
        }
        return withOpen ? notAborted : committed;
    }
}
