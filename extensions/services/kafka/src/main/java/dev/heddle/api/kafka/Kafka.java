package dev.heddle.api.kafka;

import dev.heddle.api.Experimental;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Program;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.api.States;
import dev.heddle.extensions.trials.data.OutcomeSources;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.system.definition.ProgramPaths;
import dev.heddle.system.property.ReadStates;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Real Kafka brokers in KRaft mode, as {@linkplain Scenario#server servers} in a process-based scenario.
 *
 * <pre>{@code
 * var kafka = Kafka.at("kafka:9092").topic("orders", 2);
 * var billing = kafka.processing("orders", s -> s.of(ledger).billed());
 * return Scenario.processes(2, () -> Billing.main(new String[0]))
 *         .uses(kafka)
 *         .clientsSend(kafka.servers(), rng -> new Produce("orders", "ann", "order-" + rng.number()))
 *         .check(billing.atLeastOnce(Duration.ofMinutes(2)), billing.atMostOnce());
 * }</pre>
 *
 * <p>Configuration methods return this object, and must be called before {@code uses}. Query methods are for
 * properties, and take no simulated time.
 */
@Experimental
public final class Kafka implements Service<Map<String, List<String>>> {
    /** The broker version. It supports client versions 2.1 and later. */
    public static final String VERSION = "4.4.0";

    private static final String MAIN = "kafka.Kafka";
    private static final Pattern ADDRESS = Pattern.compile("([A-Za-z][\\w.-]*|127\\.0\\.0\\.1):([0-9]{1,5})");

    private final List<InetSocketAddress> configured;
    private final Map<String, Integer> topics = new TreeMap<>();
    private final Map<String, String> overrides = new TreeMap<>();
    private int count;
    private boolean tls;
    private Supplier<Program> release = Kafka::fromMaven;
    private Program program;
    private List<ProcessSpec> servers;
    private KafkaBrokers brokers;

    private Kafka(List<InetSocketAddress> configured) {
        this.configured = configured;
        count = configured.size();
    }

    /**
     * Returns a cluster with a broker for each address. The nodes are named after their hosts if these are
     * simple and distinct names, and otherwise {@code kafka}, or {@code kafka1} and so on.
     *
     * @param bootstrapServers the application's setting, such as {@code localhost:9092} or {@code a:9092,b:9092,c:9092}
     * @throws IllegalArgumentException if an address is not a host name with a port
     */
    public static Kafka at(String bootstrapServers) {
        return new Kafka(Stream.of(bootstrapServers.split(",")).map(Kafka::address).toList());
    }

    private static InetSocketAddress address(String text) {
        Matcher parts = ADDRESS.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "invalid broker address: '" + text + "'; expected a host name and port, as in kafka:9092");
        }
        return InetSocketAddress.createUnresolved(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    /**
     * Sets the number of brokers. Topics get up to three replicas, of which a majority must be in sync.
     *
     * @throws IllegalArgumentException if the number is less than the number of addresses
     */
    public Kafka brokers(int number) {
        requireAtLeast(configured.size(), number, "brokers");
        return set(() -> count = number);
    }

    /**
     * Creates a topic before the application starts. Other topics are created on first use, with one partition.
     *
     * @throws IllegalArgumentException if the number of partitions is not positive
     */
    public Kafka topic(String name, int partitions) {
        requireAtLeast(1, partitions, "partitions");
        return set(() -> topics.put(name, partitions));
    }

    /** Sets an entry in each broker's {@code server.properties}, such as {@code min.insync.replicas}. */
    public Kafka setting(String key, String value) {
        return set(() -> overrides.put(key, value));
    }

    /**
     * Makes clients connect with {@code security.protocol=SSL}. All processes trust the brokers' certificate. Heddle
     * cannot read such connections, so explanations omit their requests, and {@link #acknowledged} is not available.
     */
    public Kafka tls() {
        return set(() -> tls = true);
    }

    /**
     * Loads the brokers from jars, so that Maven is not needed.
     *
     * @param classPath the Kafka {@value #VERSION} jars, such as {@code kafka/libs/*}
     */
    public Kafka inJars(String classPath) {
        return set(() -> release = () -> Program.inJars(MAIN, classPath));
    }

    private static void requireAtLeast(int least, int number, String things) {
        if (number < least) {
            throw new IllegalArgumentException(
                    "the number of " + things + " must be at least " + least + ", was " + number);
        }
    }

    private Kafka set(Runnable change) {
        if (servers != null) {
            throw new IllegalArgumentException("cannot change Kafka after its first use; set it up before uses(…)");
        }
        change.run();
        return this;
    }

    /** Returns the brokers, to which clients can send a {@link Produce}. */
    @Override
    public List<ProcessSpec> servers() {
        if (servers == null) {
            program = withOwnJar(release.get());
            servers = IntStream.range(0, count).mapToObj(this::server).toList();
        }
        return servers;
    }

    static Program fromMaven() {
        return Program.fromMaven(MAIN, "org.apache.kafka:kafka_2.13:" + VERSION);
    }

    static Program withOwnJar(Program release) {
        Path own = Path.of(URI.create(Kafka.class.getProtectionDomain().getCodeSource().getLocation().toString()));
        return Program.inJars(MAIN, Stream.concat(ProgramPaths.of(release).stream(), Stream.of(own)).toList());
    }

    private ProcessSpec server(int index) {
        ProcessSpec server = Scenario.server(advertised(index).getHostString(), program);
        ProcessSpec.Settings settings = ScenarioSpec.settingsOf(server);
        configured.stream().skip(index).limit(1).map(InetSocketAddress::getHostString)
                .filter(host -> !host.matches("localhost|127.*")).forEach(settings.hosts::add);
        settings.main = arguments -> brokers.run(index);
        settings.companion = new ProcessSpec.Settings.Companion() {
            @Override
            public boolean isReady() {
                return brokers.isReady(index);
            }

            @Override
            public void execute(Object command, Consumer<Object> reply) {
                Object full = command instanceof Produce plain ? new Produce.WithHeaders(plain, Map.of()) : command;
                if (!(full instanceof Produce.WithHeaders produce)) {
                    throw HookError.wrong("the command " + command,
                            "is sent to Kafka, which accepts only Produce commands");
                }
                brokers.produce(index, produce, reply);
            }
        };
        return server;
    }

    private InetSocketAddress advertised(int index) {
        if (configured.stream().map(InetSocketAddress::getHostString)
                .filter(host -> !host.contains(".") && !host.equals("localhost")).distinct().count() == count) {
            return configured.get(index);
        }
        return InetSocketAddress.createUnresolved(
                count == 1 ? "kafka" : "kafka" + (index + 1), configured.get(index % configured.size()).getPort());
    }

    @Override
    public void start(ServiceContext context) {
        var layout = new KafkaBrokers.Layout(
                IntStream.range(0, count).mapToObj(this::advertised).toList(), topics, overrides, tlsHosts());
        brokers = load(program, layout);
        OutcomeSources.add(context, new TopicContents(brokers));
    }

    private List<String> tlsHosts() {
        return !tls ? List.of()
                : Stream.concat(IntStream.range(0, count).mapToObj(this::advertised), configured.stream())
                        .map(InetSocketAddress::getHostString).distinct().toList();
    }

    /** Returns brokers that have not started yet, on a program's classpath. */
    static KafkaBrokers load(Program program, KafkaBrokers.Layout layout) {
        ClassLoader scenario = SimulatedProcess.current().jvm().loader();
        List<Path> classPath = ProgramPaths.of(program);
        Class<?> type = Unsimulated.call(() -> TargetClassPath.ofProgram(scenario, classPath, MAIN, true)
                .load("dev.heddle.kafka.BrokerCluster"));
        try {
            return (KafkaBrokers) type.getConstructor(KafkaBrokers.Layout.class).newInstance(layout);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw HookError.threw("Kafka startup", e, "use the Kafka " + VERSION + " jars");
        }
    }

    KafkaBrokers running() {
        if (brokers == null) {
            throw HookError.wrong("Kafka", "is read outside of a property, or is not part of the scenario; add it"
                    + " with Scenario.uses");
        }
        return brokers;
    }

    /** Returns the values of the {@link #records} of each topic. */
    @Override
    public Map<String, List<String>> state() {
        Map<String, List<String>> values = new TreeMap<>();
        running().topics().forEach(topic -> values.put(topic, values(topic)));
        return values;
    }

    /**
     * Returns the records of a topic, ordered by partition and offset. A record counts once it is replicated and its
     * transaction is committed. While a partition has no leader, the calling property is not checked.
     */
    public List<KafkaRecord> records(String topic) {
        return ReadStates.queried(Clause.of("the topic %s", topic), running().records(topic, false));
    }

    /** Returns the values of the {@link #records} of a topic. */
    public List<String> values(String topic) {
        return records(topic).stream().map(KafkaRecord::value).toList();
    }

    /**
     * Returns the records of a topic that a broker has acknowledged to a producer, oldest first. Records in a
     * transaction count once its commit is acknowledged.
     */
    public List<KafkaRecord> acknowledged(String topic) {
        if (tls) {
            throw HookError.wrong("a property", "reads the acknowledged records of " + topic
                    + ", which TLS hides; remove tls(), or compare the topic with the application's replies");
        }
        return ReadStates.queried(Clause.of("the list of acknowledged records in %s", topic),
                running().acknowledged(topic));
    }

    /** Returns the offsets at which a consumer group would resume, by partition. Omits partitions without a commit. */
    public Map<Integer, Long> committedOffsets(String group, String topic) {
        return ReadStates.queried(
                Clause.of("the committed offset of %s in %s", group, topic),
                running().committedOffsets(group, topic));
    }

    /**
     * Returns the ready-made properties for a topic's consumers.
     *
     * @param processed returns the values that the application has processed, in processing order and including
     *     duplicates. It must read something that survives crashes: a fake, a database, or another topic.
     */
    public Processing processing(String topic, Function<States, ? extends Collection<?>> processed) {
        return new Processing(this, topic,
                states -> ((ReadStates) states).readIfFirst(Clause.of("the processed records"),
                        processed.apply(states)),
                KafkaRecord::value);
    }

    /**
     * Returns {@code TOPIC-all-published}: after all faults have ended, the topic contains every expected value.
     *
     * @param within the simulated time that the application needs to recover and to publish
     * @param expected returns the values that must be published, such as the orders confirmed to clients
     */
    public Property published(String topic, Duration within, Function<States, ? extends Collection<String>> expected) {
        return RecordCheck.eventually(topic + "-all-published", within, (states, cache) -> {
            Collection<String> values = expected.apply(states);
            List<KafkaRecord> records = records(topic);
            return states.verdict(!values.isEmpty(), cache.get(records, values, () -> {
                Set<String> stored = records.stream().map(KafkaRecord::value).collect(Collectors.toSet());
                return values.stream().filter(value -> !stored.contains(value)).findFirst()
                        .map(value -> Clause.of("\"%s\" was never published to %s", Clause.subject(value), topic));
            }));
        });
    }

    /**
     * Returns {@code TOPIC-records-survive}: after all faults have ended, the topic contains every acknowledged record.
     *
     * @param within the simulated time that the brokers need to recover
     */
    public Property acknowledgedRecordsSurvive(String topic, Duration within) {
        return RecordCheck.eventually(topic + "-records-survive", within, (states, cache) -> {
            List<KafkaRecord> acknowledged = acknowledged(topic);
            List<String> leaders = running().leaders(topic);
            for (int partition = 0; partition < leaders.size(); partition++) {
                states.read(Clause.of("the leader of %s", topic + "-" + partition), leaders.get(partition));
            }
            List<KafkaRecord> records = records(topic);
            List<?> inputs = Stream.concat(acknowledged.stream(), leaders.stream()).toList();
            return states.verdict(!acknowledged.isEmpty(), cache.get(records, inputs, () -> {
                Set<KafkaRecord> stored = new HashSet<>(records);
                return acknowledged.stream().filter(record -> !stored.contains(record)).findFirst()
                        .map(lost -> Clause.of("%s was acknowledged, but the leader %s does not have it",
                                lost.clause(), leaders.get(lost.partition())));
            }));
        });
    }

    @Override
    public String toString() {
        return "topics";
    }
}
