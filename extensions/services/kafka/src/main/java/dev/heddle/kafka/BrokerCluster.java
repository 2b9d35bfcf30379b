package dev.heddle.kafka;

import dev.heddle.api.kafka.KafkaBrokers;
import dev.heddle.api.kafka.KafkaRecord;
import dev.heddle.api.kafka.Produce;
import dev.heddle.jvm.process.SimulatedProcess;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.metadata.MetadataCache;

/** The brokers of one execution, and everything known about their topics. It outlives the brokers' processes. */
public final class BrokerCluster implements KafkaBrokers {
    /** The highest key version for a committed offset. Other records in the same topic have higher versions. */
    private static final int OFFSET_KEY_VERSION = 1;

    private final Layout layout;
    /** Each broker's most recent process that finished starting, or null. */
    private final BrokerProcess[] processes;
    private final Map<String, List<PartitionLog>> logs = new HashMap<>();
    private final Map<Uuid, String> topicNames = new HashMap<>();
    private final AcknowledgedRecords acknowledgements = new AcknowledgedRecords();
    private final OffsetResets resets = new OffsetResets();
    private boolean hasTopics;

    public BrokerCluster(Layout layout) {
        this.layout = layout;
        processes = new BrokerProcess[layout.addresses().size()];
    }

    @Override
    public void run(int broker) throws Exception {
        SimulatedProcess process = SimulatedProcess.current();
        var words = new ProtocolWords(this::nameOf, this::acknowledged, process.node().name(), resets);
        if (layout.tlsHosts().isEmpty()) {
            process.jvm().tcp().tap(process.node(), () -> new Conversation(process.jvm(), acknowledgements, words));
        }
        start(broker);
        if (!hasTopics && running().count() == processes.length) {
            processes[broker].createTopics();
            hasTopics = true;
        }
        processes[broker].awaitShutdown();
    }

    @Override
    public void start(int broker) throws Exception {
        processes[broker] = new BrokerProcess(layout, broker);
    }

    private Stream<BrokerProcess> running() {
        return Stream.of(processes).filter(process -> process != null && process.isAlive());
    }

    @Override
    public boolean isReady(int broker) {
        return hasTopics && processes[broker].isAlive();
    }

    @Override
    public void produce(int broker, Produce.WithHeaders command, Consumer<Object> reply) {
        processes[broker].produce(command, result -> {
            if (result instanceof KafkaRecord record) {
                acknowledgements.add(record);
            }
            reply.accept(result);
        });
    }

    /** Returns the name of a topic, or null if no broker has ever known its id. */
    private String nameOf(Uuid topic) {
        if (!topicNames.containsKey(topic)) {
            known().forEach(metadata -> topicNames.putAll(metadata.topicIdsToNames()));
        }
        return topicNames.get(topic);
    }

    /** Returns the metadata of all brokers, including those that are down, since topics outlive them. */
    private Stream<MetadataCache> known() {
        return Stream.of(processes).filter(Objects::nonNull).map(BrokerProcess::metadata);
    }

    @Override
    public SortedSet<String> topics() {
        return Stream.concat(layout.topics().keySet().stream(),
                known().flatMap(metadata -> metadata.getAllTopics().stream()))
                .filter(topic -> !topic.startsWith("__")).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the partitions of a topic, brought up to date. */
    private List<PartitionLog> partitions(String topic) {
        List<PartitionLog> partitions = logs.computeIfAbsent(topic, unknown -> new ArrayList<>());
        int count = known().mapToInt(metadata -> metadata.numPartitions(topic).orElse(0)).max().orElse(0);
        while (partitions.size() < count) {
            partitions.add(new PartitionLog(new TopicPartition(topic, partitions.size())));
        }
        List<BrokerProcess> brokers = running().toList();
        partitions.forEach(partition -> partition.update(brokers));
        return partitions;
    }

    @Override
    public List<String> leaders(String topic) {
        return partitions(topic).stream().map(PartitionLog::leader).toList();
    }

    @Override
    public List<KafkaRecord> records(String topic, boolean withOpen) {
        List<KafkaRecord> records = new ArrayList<>();
        for (PartitionLog partition : partitions(topic)) {
            records.addAll(partition.records(withOpen));
        }
        return List.copyOf(records);
    }

    @Override
    public List<KafkaRecord> acknowledged(String topic) {
        return acknowledgements.of(topic);
    }

    /**
     * Reads the offsets from Kafka's internal topic. A key consists of a version, a group, a topic and a partition. A
     * value begins with a version and the offset.
     */
    @Override
    public Map<Integer, Long> committedOffsets(String group, String topic) {
        Map<Integer, Long> offsets = new TreeMap<>();
        for (KafkaRecord record : records(Topic.GROUP_METADATA_TOPIC_NAME, false)) {
            var key = new ByteBufferAccessor(ByteBuffer.wrap(KafkaRecord.bytes(record.key())));
            if (key.readShort() <= OFFSET_KEY_VERSION && key.readString(key.readShort()).equals(group)
                    && key.readString(key.readShort()).equals(topic)) {
                offsets.compute(key.readInt(), (partition, before) -> record.value() == null
                        ? null
                        : ByteBuffer.wrap(KafkaRecord.bytes(record.value())).getLong(Short.BYTES));
            }
        }
        return offsets;
    }
}
