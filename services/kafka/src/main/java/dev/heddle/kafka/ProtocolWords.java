package dev.heddle.kafka;

import dev.heddle.api.kafka.KafkaRecord;
import dev.heddle.harness.schedule.Excerpt;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.record.Records;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * The clauses of stories for a client's requests to one broker, and for their responses. Routine traffic gets an empty
 * text.
 */
final class ProtocolWords {
    private static final int MAX_ITEMS = 4;

    private final Function<Uuid, String> topicNames;
    private final Function<String, List<KafkaRecord>> acknowledged;
    private final String broker;
    /** The last commit of each member of a group. Automatic commits repeat it. */
    private final Map<String, List<String>> lastCommits = new HashMap<>();

    ProtocolWords(Function<Uuid, String> topicNames,
            Function<String, List<KafkaRecord>> acknowledged, String broker) {
        this.topicNames = topicNames;
        this.acknowledged = acknowledged;
        this.broker = broker;
    }

    /** Returns a partition. Newer versions of the protocol leave the topic's name empty, and give its id. */
    TopicPartition partition(String topic, Uuid id, int index) {
        return new TopicPartition(topic.isEmpty() ? topicNames.apply(id) : topic, index);
    }

    /** Returns the batches of a request, which has one for each partition. */
    Map<TopicPartition, RecordBatch> batches(ProduceRequestData request) {
        Map<TopicPartition, RecordBatch> batches = new LinkedHashMap<>();
        request.topicData().forEach(topic -> topic.partitionData().forEach(data -> batches.put(
                partition(topic.name(), topic.topicId(), data.index()),
                ((Records) data.records()).batchIterator().next())));
        return batches;
    }

    String request(ApiMessage request) {
        if (request instanceof ProduceRequestData produce) {
            List<String> records = new ArrayList<>();
            batches(produce).forEach((place, batch) -> PartitionLog.recordsOf(batch, place, 0)
                    .forEach(record -> records.add(quoted(record) + " to " + place)));
            return clause("produces ", records) + (produce.acks() < 0 ? "" : " with acks=" + produce.acks());
        } else if (request instanceof OffsetCommitRequestData commit) {
            return commit("asks to commit ", commit);
        } else if (request instanceof TxnOffsetCommitRequestData commit) {
            return clause("adds to its transaction ", commit
                    .topics().stream().flatMap(topic -> topic.partitions().stream()
                            .flatMap(one -> offset(new TopicPartition(topic.name(), one.partitionIndex()),
                                    one.committedOffset())))
                    .toList());
        }
        return request instanceof LeaveGroupRequestData leave ? "leaves the group " + leave.groupId() : "";
    }

    private String commit(String verb, OffsetCommitRequestData commit) {
        List<String> offsets = new ArrayList<>();
        commit.topics().forEach(topic -> topic.partitions().forEach(one -> {
            TopicPartition place = partition(topic.name(), topic.topicId(), one.partitionIndex());
            offset(place, one.committedOffset()).forEach(offsets::add);
        }));
        return offsets.equals(lastCommits.put(verb + commit.memberId(), offsets)) ? "" : clause(verb, offsets);
    }

    /** Returns the words for an offset, with the record before it. Returns nothing for offset 0. */
    private Stream<String> offset(TopicPartition place, long offset) {
        String after = acknowledged.apply(place.topic()).stream()
                .filter(record -> record.partition() == place.partition() && record.offset() < offset)
                .max(Comparator.comparingLong(KafkaRecord::offset)).map(last -> " (after " + quoted(last) + ")")
                .orElse("");
        return offset == 0 ? Stream.empty() : Stream.of("offset " + offset + " of " + place + after);
    }

    String acknowledgement(List<KafkaRecord> records) {
        return clause("gets the acknowledgement of " + broker + " for ", records);
    }

    String response(ApiMessage request, AbstractResponse response) {
        List<Errors> errors =
                response.errorCounts().keySet().stream().filter(error -> error.code() != 0).sorted().toList();
        if (response.data() instanceof FetchResponseData fetch) {
            return clause("fetches ", fetched(fetch));
        } else if (errors.isEmpty() && request instanceof OffsetCommitRequestData commit) {
            return commit("has committed ", commit);
        }
        return errors.isEmpty() ? "" : refusal(response.apiKey(), errors.get(0));
    }

    /** Returns the words for the end of a rebalance, in either protocol of consumer groups. */
    String assignment(ApiMessage request, ApiMessage response) {
        if (request instanceof SyncGroupRequestData sync) {
            byte[] assignment = ((SyncGroupResponseData) response).assignment();
            boolean ofConsumer =
                    sync.protocolType() == null || sync.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE);
            return !ofConsumer || assignment.length == 0 ? "" : assigned(sync.groupId(),
                    ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(assignment)).partitions().stream());
        } else if (response instanceof ConsumerGroupHeartbeatResponseData beat && beat.assignment() != null) {
            return assigned(((ConsumerGroupHeartbeatRequestData) request).groupId(),
                    beat.assignment().topicPartitions().stream().flatMap(
                            topic -> topic.partitions().stream().map(index -> partition("", topic.topicId(), index))));
        }
        return "";
    }

    private List<KafkaRecord> fetched(FetchResponseData fetch) {
        List<KafkaRecord> records = new ArrayList<>();
        fetch.responses().forEach(topic -> topic.partitions().forEach(data -> {
            TopicPartition place = partition(topic.topic(), topic.topicId(), data.partitionIndex());
            for (RecordBatch batch : FetchResponse.recordsOrFail(data).batches()) {
                if (!batch.isControlBatch()) {
                    records.addAll(PartitionLog.recordsOf(batch, place, batch.baseOffset()));
                }
            }
        }));
        return records;
    }

    private String refusal(ApiKeys request, Errors error) {
        return switch (request) {
            case PRODUCE -> "learns that " + broker + " refuses its records: " + error;
            case OFFSET_COMMIT, TXN_OFFSET_COMMIT -> "learns that its commit has failed: " + error;
            case END_TXN -> "learns that its transaction cannot end: " + error;
            case HEARTBEAT, CONSUMER_GROUP_HEARTBEAT -> error == Errors.REBALANCE_IN_PROGRESS
                    ? "learns that its group rebalances"
                    : error == Errors.UNKNOWN_MEMBER_ID ? "learns that its group has removed it" : "";
            default -> "";
        };
    }

    private static String assigned(String group, Stream<TopicPartition> partitions) {
        List<String> names = partitions.map(TopicPartition::toString).sorted().toList();
        return clause("is assigned ", names.isEmpty() ? List.of("no partition") : names)
                + " in a rebalance of the group " + group;
    }

    private static String quoted(KafkaRecord record) {
        return record.value() == null ? "null" : '"' + Excerpt.ofValue(record.value()) + '"';
    }

    /** Returns a verb with its first objects, or an empty text if there are none. */
    static String clause(String verb, List<?> items) {
        return items.isEmpty() ? "" : items.stream().limit(MAX_ITEMS).map(Object::toString).collect(Collectors.joining(
                ", ", verb, items.size() > MAX_ITEMS ? " and " + (items.size() - MAX_ITEMS) + " more" : ""));
    }
}
