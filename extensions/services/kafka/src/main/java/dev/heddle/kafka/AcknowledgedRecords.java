package dev.heddle.kafka;

import dev.heddle.api.kafka.KafkaRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The records that brokers have acknowledged to producers. */
final class AcknowledgedRecords {
    private final Set<KafkaRecord> acknowledged = new LinkedHashSet<>();
    private final Map<ProducerEpoch, List<KafkaRecord>> transactions = new HashMap<>();
    /** The results of {@link #of}, valid while the number of records is {@link #listed}. Records are only added. */
    private final Map<String, List<KafkaRecord>> byTopic = new HashMap<>();
    private int listed;

    private record ProducerEpoch(long id, short epoch) {}

    void add(KafkaRecord record) {
        acknowledged.add(record);
    }

    /** Adds the records of a batch, or holds them until the batch's transaction ends. */
    void stored(RecordBatch batch, List<KafkaRecord> records) {
        var producer = new ProducerEpoch(batch.producerId(), batch.producerEpoch());
        (batch.isTransactional() ? transactions.computeIfAbsent(producer, any -> new ArrayList<>()) : acknowledged)
                .addAll(records);
    }

    /** Ends a transaction, and returns its records. */
    List<KafkaRecord> ended(EndTxnRequestData end) {
        List<KafkaRecord> records = Objects.requireNonNullElse(
                transactions.remove(new ProducerEpoch(end.producerId(), end.producerEpoch())), List.of());
        if (end.committed()) {
            acknowledged.addAll(records);
        }
        return records;
    }

    List<KafkaRecord> of(String topic) {
        if (listed != acknowledged.size()) {
            listed = acknowledged.size();
            byTopic.clear();
        }
        return byTopic.computeIfAbsent(topic,
                any -> acknowledged.stream().filter(record -> record.topic().equals(topic)).toList());
    }
}
