package dev.heddle.kafka;

import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallPurpose.Consequence;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.jvm.net.Wiretap.SentCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * The calls on a connection to a broker that the sweep makes fail: those that move records, offsets or partitions.
 * Heartbeats, metadata requests, empty fetches and repeated commits concern only the client library.
 */
final class BrokerCalls {
    /** The default of {@code group.consumer.session.timeout.ms}, which clients of the newer protocol do not see. */
    private static final Duration BROKER_SESSION = Duration.ofSeconds(45);

    private final ProtocolWords words;
    private final FrameReader responses = new FrameReader(this::readResponse);
    private final Map<Integer, RequestHeader> openFetches = new HashMap<>();
    private final Map<Integer, Call> openCalls = new HashMap<>();

    /** The requests and responses that were read but not yet reported. */
    private final List<SentCall> requested = new ArrayList<>();
    private final List<Call> answered = new ArrayList<>();
    private final List<CallPurpose> fetched = new ArrayList<>();

    private Duration session = Duration.ZERO;
    private Object lastCommit;

    BrokerCalls(ProtocolWords words) {
        this.words = words;
    }

    void readRequest(ByteBuffer frame) {
        if (frame.getShort(0) == ApiKeys.API_VERSIONS.id) {
            return;
        }
        RequestHeader header = RequestHeader.parse(frame);
        if (header.apiKey() == ApiKeys.FETCH) {
            openFetches.put(header.correlationId(), header);
            return;
        }
        CallPurpose purpose = purposeOf(AbstractRequest
                .parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(frame)).request.data());
        if (purpose != null) {
            requested.add(new SentCall(purpose, call -> openCalls.put(header.correlationId(), call)));
        }
    }

    /** Returns the purpose of a request, or null for routine traffic. */
    private CallPurpose purposeOf(ApiMessage request) {
        if (request instanceof ProduceRequestData produce) {
            return new CallPurpose("produce to " + words.batches(produce).keySet().stream().map(TopicPartition::topic)
                    .distinct().sorted().collect(Collectors.joining(", ")),
                    produce.transactionalId() == null ? Consequence.VISIBLE : Consequence.TENTATIVE);
        } else if (request instanceof OffsetCommitRequestData commit && !commit.topics().equals(lastCommit)) {
            lastCommit = commit.topics();
            return ofGroup("commit offsets of", commit.groupId(), Consequence.VISIBLE);
        } else if (request instanceof TxnOffsetCommitRequestData commit) {
            return ofGroup("add to a transaction the offsets of", commit.groupId(), Consequence.TENTATIVE);
        } else if (request instanceof EndTxnRequestData end) {
            return new CallPurpose(end.committed() ? "commit a transaction" : "abort a transaction",
                    Consequence.VISIBLE);
        } else if (request instanceof JoinGroupRequestData join) {
            session = Duration.ofMillis(join.sessionTimeoutMs());
            return ofGroup("join", join.groupId(), Consequence.TENTATIVE);
        } else if (request instanceof ConsumerGroupHeartbeatRequestData beat && beat.topicPartitions() != null) {
            session = BROKER_SESSION;
            return ofGroup("report partitions to", beat.groupId(), Consequence.TENTATIVE);
        }
        return request instanceof SyncGroupRequestData sync
                ? ofGroup("get partitions from", sync.groupId(), Consequence.TENTATIVE) : null;
    }

    private static CallPurpose ofGroup(String action, String group, Consequence consequence) {
        return new CallPurpose(action + " the group " + CallPurpose.withoutIds(group), consequence);
    }

    List<SentCall> takeRequested() {
        List<SentCall> taken = List.copyOf(requested);
        requested.clear();
        return taken;
    }

    void readResponses(byte[] bytes) {
        responses.add(bytes);
    }

    private void readResponse(ByteBuffer frame) {
        Optional.ofNullable(openCalls.remove(frame.getInt(0))).ifPresent(answered::add);
        RequestHeader fetch = openFetches.remove(frame.getInt(0));
        if (fetch != null) {
            ((FetchResponseData) AbstractResponse.parseResponse(frame, fetch).data()).responses().stream()
                    .filter(topic -> topic.partitions().stream().anyMatch(data -> FetchResponse.recordsSize(data) > 0))
                    .map(topic -> words.partition(topic.topic(), topic.topicId(), 0).topic())
                    .forEach(topic -> fetched.add(new CallPurpose("fetch from " + topic, Consequence.TENTATIVE)));
        }
    }

    void reportResponses(Packet reply, CallLog calls) {
        fetched.forEach(purpose -> answered.add(calls.add(reply.destination(), reply.source(), purpose)));
        answered.forEach(call -> call.answeredBy(reply));
        calls.holdsSession(reply.destination(), session);
        fetched.clear();
        answered.clear();
    }
}
