package dev.heddle.kafka;

import dev.heddle.api.kafka.KafkaRecord;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * The explanation clauses that describe a client's requests to one broker, and the broker's responses. Routine traffic
 * gets an empty string.
 */
final class ProtocolWords {
    private static final int MAX_ITEMS = 4;

    private final Function<Uuid, String> topicNames;
    private final Function<String, List<KafkaRecord>> acknowledged;
    private final String broker;
    /** The last commit of each group member. Automatic commits repeat it. */
    private final Map<String, List<Clause>> lastCommits = new HashMap<>();
    private final OffsetResets resets;

    ProtocolWords(Function<Uuid, String> topicNames,
            Function<String, List<KafkaRecord>> acknowledged, String broker, OffsetResets resets) {
        this.resets = resets;
        this.topicNames = topicNames;
        this.acknowledged = acknowledged;
        this.broker = broker;
    }

    /** Returns a partition. Newer protocol versions leave the topic's name empty, and give its id. */
    TopicPartition partition(String topic, Uuid id, int index) {
        return new TopicPartition(topic.isEmpty() ? topicNames.apply(id) : topic, index);
    }

    /** Returns the batches in a request, one per partition. */
    Map<TopicPartition, RecordBatch> batches(ProduceRequestData request) {
        Map<TopicPartition, RecordBatch> batches = new LinkedHashMap<>();
        request.topicData().forEach(topic -> topic.partitionData().forEach(data -> batches.put(
                partition(topic.name(), topic.topicId(), data.index()),
                ((Records) data.records()).batchIterator().next())));
        return batches;
    }

    Clause request(ApiMessage request) {
        if (request instanceof ProduceRequestData produce) {
            List<Clause> records = new ArrayList<>();
            batches(produce).forEach((place, batch) -> PartitionLog.recordsOf(batch, place, 0)
                    .forEach(record -> records.add(Clause.of("%s to %s", quoted(record), place))));
            if (records.isEmpty()) {
                return Clause.NONE;
            }
            boolean awaitsAllReplicas = produce.acks() < 0;
            return Clause.of("produces %s%s", list(records),
                    awaitsAllReplicas ? "" : Clause.of(" with acks=%s", produce.acks()));
        } else if (request instanceof OffsetCommitRequestData commit) {
            return commit("asks to commit %s", commit);
        } else if (request instanceof TxnOffsetCommitRequestData commit) {
            return clause("adds %s to its transaction", commit
                    .topics().stream().flatMap(topic -> topic.partitions().stream()
                            .flatMap(one -> offset(new TopicPartition(topic.name(), one.partitionIndex()),
                                    one.committedOffset())))
                    .toList());
        }
        return request instanceof LeaveGroupRequestData leave
                ? Clause.of("leaves the group %s", leave.groupId())
                : Clause.NONE;
    }

    private Clause commit(String template, OffsetCommitRequestData commit) {
        List<Clause> offsets = new ArrayList<>();
        commit.topics().forEach(topic -> topic.partitions().forEach(one -> {
            TopicPartition place = partition(topic.name(), topic.topicId(), one.partitionIndex());
            offset(place, one.committedOffset()).forEach(offsets::add);
        }));
        return offsets.equals(lastCommits.put(template + commit.memberId(), offsets))
                ? Clause.NONE
                : clause(template, offsets);
    }

    /** Describes an offset, with the record before it. Returns nothing for offset 0. */
    private Stream<Clause> offset(TopicPartition place, long offset) {
        Clause after = acknowledged.apply(place.topic()).stream()
                .filter(record -> record.partition() == place.partition() && record.offset() < offset)
                .max(Comparator.comparingLong(KafkaRecord::offset))
                .map(last -> Clause.of(" (after %s)", quoted(last))).orElse(Clause.NONE);
        return offset == 0 ? Stream.empty() : Stream.of(Clause.of("offset %s of %s%s", offset, place, after));
    }

    /** Records a client's committed offsets. A response lists topics directly before version 8, and by group since. */
    void foundCommitted(String clientId, OffsetFetchResponseData offsets) {
        offsets.topics().forEach(topic -> topic.partitions().forEach(one -> resets.foundCommitted(
                clientId, new TopicPartition(topic.name(), one.partitionIndex()), one.committedOffset())));
        offsets.groups().forEach(group -> group.topics().forEach(topic -> topic.partitions().forEach(
                one -> resets.foundCommitted(clientId, partition(topic.name(), topic.topicId(), one.partitionIndex()),
                        one.committedOffset()))));
    }

    /** Records the offsets in a response, if the client has asked only for the latest ones. */
    void foundLatest(String clientId, ListOffsetsRequestData request, ListOffsetsResponseData offsets) {
        if (request.topics().stream().flatMap(topic -> topic.partitions().stream())
                .allMatch(one -> one.timestamp() == ListOffsetsRequest.LATEST_TIMESTAMP)) {
            offsets.topics().forEach(topic -> topic.partitions().forEach(one -> resets.foundLatest(
                    clientId, new TopicPartition(topic.name(), one.partitionIndex()), one.offset())));
        }
    }

    /** Describes a fetch that completes an {@linkplain OffsetResets offset reset}, unless the partition is empty. */
    Clause reset(String clientId, FetchRequestData fetch) {
        List<Clause> offsets = new ArrayList<>();
        fetch.topics().forEach(topic -> topic.partitions().forEach(one -> {
            TopicPartition place = partition(topic.topic(), topic.topicId(), one.partition());
            if (resets.fetches(clientId, place, one.fetchOffset())) {
                offset(place, one.fetchOffset()).forEach(offsets::add);
            }
        }));
        return clause("has no committed offset, and reads from the end of the log: %s", offsets);
    }

    Clause acknowledgement(List<KafkaRecord> records) {
        return records.isEmpty() ? Clause.NONE
                : Clause.of("gets an acknowledgement from %s for %s", broker, list(records));
    }

    Clause response(ApiMessage request, AbstractResponse response) {
        if (response.data() instanceof FetchResponseData fetch) {
            return clause("fetches %s", fetched(fetch));
        } else if (error(response).isEmpty() && request instanceof OffsetCommitRequestData commit) {
            return commit("has committed %s", commit);
        }
        return Clause.NONE;
    }

    Clause refusal(AbstractResponse response) {
        return error(response).map(error -> refusal(response.apiKey(), error)).orElse(Clause.NONE);
    }

    private static Optional<Errors> error(AbstractResponse response) {
        return response.errorCounts().keySet().stream().filter(error -> error.code() != 0).sorted().findFirst();
    }

    /** Describes the end of a rebalance, in either consumer group protocol. */
    Clause assignment(ApiMessage request, ApiMessage response) {
        if (request instanceof SyncGroupRequestData sync) {
            byte[] assignment = ((SyncGroupResponseData) response).assignment();
            boolean ofConsumer =
                    sync.protocolType() == null || sync.protocolType().equals(ConsumerProtocol.PROTOCOL_TYPE);
            return !ofConsumer || assignment.length == 0 ? Clause.NONE : assigned(sync.groupId(),
                    ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(assignment)).partitions().stream());
        } else if (response instanceof ConsumerGroupHeartbeatResponseData beat && beat.assignment() != null) {
            return assigned(((ConsumerGroupHeartbeatRequestData) request).groupId(),
                    beat.assignment().topicPartitions().stream().flatMap(
                            topic -> topic.partitions().stream().map(index -> partition("", topic.topicId(), index))));
        }
        return Clause.NONE;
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

    private Clause refusal(ApiKeys request, Errors error) {
        return switch (request) {
            case PRODUCE -> Clause.of("learns that %s rejected its records: %s", broker, error);
            case OFFSET_COMMIT, TXN_OFFSET_COMMIT -> Clause.of("learns that its commit has failed: %s", error);
            case END_TXN -> Clause.of("learns that its transaction cannot be completed: %s", error);
            case HEARTBEAT, CONSUMER_GROUP_HEARTBEAT -> heartbeatRefusal(error);
            default -> Clause.NONE;
        };
    }

    private static Clause heartbeatRefusal(Errors error) {
        if (error == Errors.REBALANCE_IN_PROGRESS) {
            return Clause.of("learns that its group is rebalancing");
        }
        if (error == Errors.UNKNOWN_MEMBER_ID) {
            return Clause.of("learns that it was removed from its group");
        }
        return Clause.NONE;
    }

    private static Clause assigned(String group, Stream<TopicPartition> partitions) {
        List<String> names = partitions.map(TopicPartition::toString).sorted().toList();
        return Clause.of("is assigned %s in a rebalance of the group %s",
                names.isEmpty() ? Clause.of("no partition") : list(names), group);
    }

    private static String quoted(KafkaRecord record) {
        return record.value() == null ? "null" : '"' + Excerpt.ofValue(record.value()) + '"';
    }

    static Clause transaction(boolean committed, List<KafkaRecord> records) {
        return clause(committed ? "has committed a transaction with %s" : "has aborted a transaction with %s", records);
    }

    /** Returns a clause describing the given items, or an empty clause if there are none. */
    private static Clause clause(String template, List<?> items) {
        return items.isEmpty() ? Clause.NONE : Clause.of(template, list(items));
    }

    private static Clause list(List<?> items) {
        Clause first = Clause.join(", ", items.stream().limit(MAX_ITEMS).toList());
        return items.size() > MAX_ITEMS ? Clause.of("%s and %s more", first, items.size() - MAX_ITEMS) : first;
    }
}
