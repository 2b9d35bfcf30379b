package dev.heddle.kafka;

import dev.heddle.api.kafka.KafkaRecord;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.jvm.net.Wiretap;
import dev.heddle.jvm.process.SimulatedJvm;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** The observer of a client's connection to a broker. It records acknowledgements, and adds notes for explanations. */
final class Conversation implements Wiretap {
    private final SimulatedJvm jvm;
    private final StepNotes notes;
    private final AcknowledgedRecords acknowledged;
    private final ProtocolWords words;
    private final BrokerCalls brokerCalls;
    private final FrameReader requests = new FrameReader(this::request);
    private final FrameReader responses = new FrameReader(this::response);
    private final Map<Integer, OpenRequest> byCorrelationId = new HashMap<>();

    private record OpenRequest(RequestHeader header, ApiMessage request) {}

    Conversation(SimulatedJvm jvm, AcknowledgedRecords acknowledged, ProtocolWords words) {
        this.jvm = jvm;
        this.acknowledged = acknowledged;
        this.words = words;
        brokerCalls = new BrokerCalls(words);
        notes = jvm.port().log().notes();
    }

    @Override
    public void sent(byte[] bytes) {
        jvm.runObserving(() -> requests.add(bytes));
    }

    @Override
    public void received(byte[] bytes) {
        jvm.runObserving(() -> responses.add(bytes));
    }

    @Override
    public List<SentCall> takeCalls() {
        return brokerCalls.takeRequested();
    }

    @Override
    public void reportReplies(byte[] bytes, Packet reply, CallLog calls) {
        jvm.runObserving(() -> brokerCalls.readResponses(bytes));
        brokerCalls.reportResponses(reply, calls);
    }

    private void request(ByteBuffer frame) {
        if (jvm.port().calls().isWanted()) {
            brokerCalls.readRequest(frame.duplicate());
        }
        short key = frame.getShort(0);
        // ApiVersions is not parsed, because a client may send it in a newer format than the broker supports.
        if (key == ApiKeys.PRODUCE.id || key == ApiKeys.END_TXN.id
                || (notes.areWanted() && key != ApiKeys.API_VERSIONS.id)) {
            RequestHeader header = RequestHeader.parse(frame);
            ApiMessage request = AbstractRequest
                    .parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(frame)).request.data();
            byCorrelationId.put(header.correlationId(), new OpenRequest(header, request));
            note(() -> words.request(request));
            if (request instanceof FetchRequestData fetch) {
                note(Note.Kind.LOSS, "", () -> words.reset(header.clientId(), fetch));
            }
            if (notes.areWanted() && (key == ApiKeys.OFFSET_COMMIT.id || key == ApiKeys.END_TXN.id
                    || (request instanceof ProduceRequestData produce && produce.acks() != 0))) {
                notes.expect(this, request, Clause.of("never gets a response to its %s request", header.apiKey().name),
                        Note.Site.NONE);
            }
        }
    }

    private void response(ByteBuffer frame) {
        OpenRequest open = byCorrelationId.remove(frame.getInt(0));
        if (open == null) {
            return;
        }
        AbstractResponse response = AbstractResponse.parseResponse(frame, open.header);
        notes.complete(this, open.request);
        note(() -> words.response(open.request, response));
        note(Note.Kind.SETBACK, "", () -> words.refusal(response));
        note(Note.Kind.CHANGE, Note.ASSIGNMENT, () -> words.assignment(open.request, response.data()));
        if (open.request instanceof ProduceRequestData request) {
            produced(request, (ProduceResponseData) response.data());
        } else if (response.data() instanceof OffsetFetchResponseData offsets) {
            words.foundCommitted(open.header.clientId(), offsets);
        } else if (open.request instanceof ListOffsetsRequestData list) {
            words.foundLatest(open.header.clientId(), list, (ListOffsetsResponseData) response.data());
        } else if (open.request instanceof EndTxnRequestData end
                && ((EndTxnResponseData) response.data()).errorCode() == 0) {
            List<KafkaRecord> records = acknowledged.ended(end);
            note(() -> ProtocolWords.transaction(end.committed(), records));
        }
    }

    private void produced(ProduceRequestData request, ProduceResponseData response) {
        Map<TopicPartition, RecordBatch> batches = words.batches(request);
        response.responses().forEach(topic -> topic.partitionResponses().stream()
                .filter(partition -> partition.errorCode() == 0).forEach(partition -> {
                    TopicPartition place = words.partition(topic.name(), topic.topicId(), partition.index());
                    List<KafkaRecord> records =
                            PartitionLog.recordsOf(batches.get(place), place, partition.baseOffset());
                    acknowledged.stored(batches.get(place), records);
                    note(() -> words.acknowledgement(records));
                }));
    }

    private void note(Supplier<Clause> clause) {
        note(Note.Kind.EVENT, "", clause);
    }

    private void note(Note.Kind kind, String about, Supplier<Clause> clause) {
        Clause noted = notes.areWanted() ? clause.get() : Clause.NONE;
        if (!noted.isEmpty()) {
            notes.add(kind, noted, about);
        }
    }
}
