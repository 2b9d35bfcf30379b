package dev.heddle.kafka;

import dev.heddle.api.kafka.KafkaBrokers;
import dev.heddle.api.kafka.KafkaRecord;
import dev.heddle.api.kafka.Produce;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.tls.Certificates;
import dev.heddle.system.reflection.Internals;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kafka.cluster.Partition;
import kafka.server.BrokerServer;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Option;

/** A broker process, which is also a controller. */
final class BrokerProcess {
    private static final String DIRECTORY = "/var/lib/kafka";
    private static final String CLUSTER_ID = "HeddleKafkaClusterId0A";
    /** The controller's port, chosen so that it does not clash with an application's broker ports. */
    private static final int CONTROLLER_PORT = 793;
    /** The port for the brokers' own clients, if the application's port needs TLS. */
    private static final int INTERNAL_PORT = 794;
    private static final String KEY_STORE = "/tmp/kafka.p12";
    private static final int MAX_REPLICAS = 3;

    /** The settings that make a broker cheap to start and to run. They do not change its guarantees to clients. */
    private static final String SMALL = """
            num.network.threads=1
            num.io.threads=2
            num.recovery.threads.per.data.dir=1
            background.threads=1
            group.coordinator.threads=1
            offsets.topic.num.partitions=1
            offsets.load.buffer.size=65536
            transaction.state.log.num.partitions=1
            transaction.state.log.load.buffer.size=65536
            log.index.size.max.bytes=65536
            log.cleaner.enable=false
            log.retention.ms=-1
            metadata.max.idle.interval.ms=0
            metric.reporters=
            """;

    private final SimulatedProcess process = SimulatedProcess.current();
    private final KafkaBrokers.Layout layout;
    private final String address;
    private final KafkaRaftServer server;
    private final BrokerServer broker;
    private KafkaProducer<byte[], byte[]> producer;

    /** Starts the broker with the given index in the calling process, and waits until it accepts clients. */
    BrokerProcess(KafkaBrokers.Layout layout, int index) throws Exception {
        this.layout = layout;
        address =
                name() + ":" + (layout.tlsHosts().isEmpty() ? layout.addresses().get(index).getPort() : INTERNAL_PORT);
        // Kafka does not start in the Turkish locale, which the determinism check uses.
        Locale.setDefault(Locale.US);
        KafkaConfig config = KafkaConfig.fromProps(settings(index), false);
        if (!Files.exists(Path.of(DIRECTORY, "meta.properties"))) {
            format(config.nodeId());
        }
        server = new KafkaRaftServer(config, Time.SYSTEM);
        broker = (BrokerServer) ((Option<?>) Internals.read(server, "broker")).get();
        Runtime.getRuntime().addShutdownHook(new Thread(server::shutdown, "kafka-shutdown"));
        server.startup();
    }

    /**
     * Prepares the disk. Kafka does not fsync these files, but a real disk would have been prepared long before any
     * fault.
     */
    private static void format(int nodeId) throws Exception {
        new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream())).setNodeId(nodeId)
                .setClusterId(CLUSTER_ID).setControllerListenerName("CONTROLLER").addDirectory(DIRECTORY)
                .setMetadataLogDirectory(DIRECTORY).run();
        try (Stream<Path> files = Files.walk(Path.of(DIRECTORY))) {
            Stream<Path> parents = Stream.iterate(Path.of(DIRECTORY).getParent(), Objects::nonNull, Path::getParent);
            for (Path path : Stream.concat(files.sorted(), parents).toList()) {
                try (FileChannel channel = FileChannel.open(path)) {
                    channel.force(true);
                }
            }
        }
    }

    private Properties settings(int index) throws IOException {
        List<InetSocketAddress> all = layout.addresses();
        String voters = IntStream.range(0, all.size())
                .mapToObj(i -> (i + 1) + "@" + all.get(i).getHostString() + ":" + CONTROLLER_PORT)
                .collect(Collectors.joining(","));
        int replicas = Math.min(all.size(), MAX_REPLICAS);
        Properties settings = new Properties();
        settings.load(new StringReader(SMALL + """
                process.roles=broker,controller
                node.id=%s
                log.dirs=%s
                controller.quorum.voters=%s
                controller.listener.names=CONTROLLER
                listeners=PLAINTEXT://:%s,CONTROLLER://%s:%s
                advertised.listeners=PLAINTEXT://%s
                default.replication.factor=%s
                offsets.topic.replication.factor=%<s
                transaction.state.log.replication.factor=%<s
                min.insync.replicas=%s
                transaction.state.log.min.isr=%<s
                """.formatted(index + 1, DIRECTORY, voters, all.get(index).getPort(), name(), CONTROLLER_PORT, address,
                replicas, replicas / 2 + 1)));
        // Otherwise a controller without a leader asks itself for one, in a loop that takes almost no simulated time.
        settings.put("controller.quorum.bootstrap.servers", all.stream().filter(other -> other != all.get(index))
                .map(other -> other.getHostString() + ":" + CONTROLLER_PORT).collect(Collectors.joining(",")));
        if (!layout.tlsHosts().isEmpty()) {
            addTls(settings, all.get(index).getPort());
        }
        settings.putAll(layout.overrides());
        return settings;
    }

    private void addTls(Properties settings, int port) throws IOException {
        Files.createDirectories(Path.of(KEY_STORE).getParent());
        Files.write(Path.of(KEY_STORE), Certificates.keyStore(layout.tlsHosts(), CLUSTER_ID));
        settings.load(new StringReader("""
                listeners=SSL://:%s,PLAINTEXT://:%s,CONTROLLER://%s:%s
                advertised.listeners=SSL://%3$s:%1$s,PLAINTEXT://%3$s:%2$s
                listener.security.protocol.map=SSL:SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
                ssl.keystore.type=PKCS12
                ssl.keystore.location=%5$s
                ssl.keystore.password=%6$s
                """.formatted(port, INTERNAL_PORT, name(), CONTROLLER_PORT, KEY_STORE, CLUSTER_ID)));
    }

    void createTopics() throws InterruptedException {
        try (Admin admin = Admin.create(clientSettings())) {
            admin.createTopics(layout.topics().entrySet().stream()
                    .map(topic -> new NewTopic(topic.getKey(), Optional.of(topic.getValue()), Optional.empty()))
                    .toList()).all().get();
        } catch (ExecutionException e) {
            throw HookError.wrong("Kafka", "cannot create its topics: " + e.getCause().getMessage());
        }
    }

    private Map<String, Object> clientSettings() {
        return Map.of("bootstrap.servers", address, "metric.reporters", "", "enable.metrics.push", "false");
    }

    /** Sends a record, and passes the stored record or an exception to the callback. */
    void produce(Produce.WithHeaders command, Consumer<Object> reply) {
        if (producer == null) {
            producer = new KafkaProducer<>(clientSettings(), new ByteArraySerializer(), new ByteArraySerializer());
        }
        Produce plain = command.produce();
        var record =
                new ProducerRecord<>(plain.topic(), KafkaRecord.bytes(plain.key()), KafkaRecord.bytes(plain.value()));
        new TreeMap<>(command.headers()).forEach((name, text) -> record.headers().add(name, KafkaRecord.bytes(text)));
        producer.send(record, (stored, failure) -> reply.accept(failure != null ? failure
                : new KafkaRecord(stored.topic(), stored.partition(), stored.offset(), KafkaRecord.text(record.key()),
                        KafkaRecord.text(record.value()), PartitionLog.textsOf(record.headers().toArray()))));
    }

    void awaitShutdown() {
        server.awaitShutdown();
    }

    String name() {
        return process.node().name();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    MetadataCache metadata() {
        return broker.metadataCache();
    }

    int leaderEpoch(TopicPartition name) {
        return metadata().getLeaderAndIsr(name.topic(), name.partition()).map(LeaderAndIsr::leaderEpoch).orElse(0);
    }

    /**
     * Returns the log of a partition if this broker leads it in the given epoch, or null otherwise. A new leader counts
     * only once its high watermark has caught up. Takes no lock.
     */
    UnifiedLog logIfLeader(TopicPartition name, int epoch) {
        Option<Partition> online = broker.replicaManager().onlinePartition(name);
        if (online.isEmpty() || online.get().log().isEmpty()) {
            return null;
        }
        Partition partition = online.get();
        UnifiedLog log = partition.log().get();
        return partition.isLeader() && partition.getLeaderEpoch() == epoch
                && partition.leaderEpochStartOffsetOpt().exists(start -> log.highWatermark() >= (Long) start) ? log
                        : null;
    }
}
