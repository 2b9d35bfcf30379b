package dev.heddle.kafka;

import dev.heddle.api.kafka.KafkaRecord;
import dev.heddle.jvm.SimulatedJvm;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kafka.cluster.Partition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.ControlRecordType;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** The committed records of a partition. They are read from the leader's files, so that no broker notices. */
final class PartitionLog {
    private final TopicPartition name;
    private List<KafkaRecord> records = List.of();
    private BrokerProcess leader;
    private int epoch = -1;
    /** The log that was last read, and the offset up to which it was read. */
    private UnifiedLog log;
    private long endOffset;

    PartitionLog(TopicPartition name) {
        this.name = name;
    }

    /** Finds the latest leader, and reads its log if that has changed. */
    void update(List<BrokerProcess> running) {
        leader = null;
        for (BrokerProcess broker : running) {
            Partition led = broker.led(name);
            if (led != null && led.getLeaderEpoch() >= epoch) {
                leader = broker;
                epoch = led.getLeaderEpoch();
            }
        }
        if (leader != null) {
            UnifiedLog current = leader.led(name).log().get();
            // A new leader's high watermark lags for a moment, although it has the records.
            long end = Math.max(current.highWatermark(), Math.min(endOffset, current.logEndOffset()));
            if (current != log || end != endOffset) {
                log = current;
                endOffset = end;
                records = committed(readBatches());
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

    /** Returns the records of some batches, without those of open and aborted transactions. */
    private List<KafkaRecord> committed(List<RecordBatch> batches) {
        List<KafkaRecord> committed = new ArrayList<>();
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
        return committed;
    }

    /** Returns the records of a batch that is stored from an offset on. */
    static List<KafkaRecord> recordsOf(RecordBatch batch, TopicPartition place, long baseOffset) {
        List<KafkaRecord> records = new ArrayList<>();
        batch.forEach(record -> records.add(new KafkaRecord(place.topic(), place.partition(),
                baseOffset + record.offset() - batch.baseOffset(),
                KafkaRecord.text(Utils.toNullableArray(record.key())),
                KafkaRecord.text(Utils.toNullableArray(record.value())))));
        return records;
    }

    String leader() {
        return leader == null ? "none" : leader.name();
    }

    List<KafkaRecord> records() {
        return records;
    }
}
