package dev.heddle.brokers;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.kafka.Kafka;
import dev.heddle.api.kafka.Produce;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Small applications with Kafka's own clients. */
final class KafkaScenarios {
    private static final String ADDRESS = "broker.example.com:9092";
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    /** The orders that have been billed. It survives crashes. */
    public interface Invoices {
        void add(String order);

        List<String> all();

        default void addIfAbsent(String order) {
            if (!all().contains(order)) {
                add(order);
            }
        }
    }

    private record InvoiceList(List<String> all) implements Invoices {
        @Override
        public void add(String order) {
            all.add(order);
        }
    }

    private record Mistakes(boolean commitsFirst, boolean repeats, boolean reverses) {}

    /** Two consumers in a group bill the orders that clients produce. */
    static Scenario billing(Setup setup) {
        var mistakes = new Mistakes(setup.bug("commits-first", "the offset is committed before the work"),
                setup.bug("repeats", "billing is not idempotent"), setup.bug("reverses", "a batch is read backwards"));
        String protocol = setup.option("protocol", "classic|consumer", "the protocol of the group", "classic");
        var kafka = Kafka.at(ADDRESS).topic("orders", 2);
        var invoices = Scenario.fake(Invoices.class, () -> new InvoiceList(new ArrayList<>()));
        var billing = kafka.processing("orders", s -> s.of(invoices).all());
        return withOrders(Scenario.processes(2, () -> bill(invoices.client(), protocol, mistakes)), kafka)
                .check(billing.atLeastOnce(RECOVERY), billing.atMostOnce(), billing.inKeyOrder())
                .eventually("all-committed", RECOVERY, s -> kafka.records("orders").size() == kafka
                        .committedOffsets("billing", "orders").values().stream().mapToLong(offset -> offset).sum());
    }

    private static Scenario withOrders(dev.heddle.api.ProcessScenario scenario, Kafka kafka) {
        return scenario.uses(kafka).runsFor(Duration.ofSeconds(60))
                .clientsSend(kafka.servers(), rng -> new Produce("orders", rng.oneOf("ann", "eve"), "o" + rng.number()))
                .tolerates(Fault.CRASH, Fault.PARTITION, Fault.PAUSE);
    }

    private static KafkaConsumer<String, String> consumer(String protocol) {
        var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", ADDRESS, "group.id", "billing",
                "group.protocol", protocol, "auto.offset.reset", "earliest", "enable.auto.commit", "false",
                "isolation.level", "read_committed"), new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    private static KafkaProducer<String, String> producer(String key, String value) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", ADDRESS, key, value), new StringSerializer(), new StringSerializer());
    }

    private static void bill(Invoices invoices, String protocol, Mistakes mistakes) throws InterruptedException {
        try (var consumer = consumer(protocol)) {
            while (true) {
                List<String> orders = new ArrayList<>();
                consumer.poll(Duration.ofSeconds(5)).forEach(
                        record -> orders.add(mistakes.reverses ? 0 : orders.size(), record.value()));
                if (mistakes.commitsFirst) {
                    consumer.commitSync();
                }
                for (String order : orders) {
                    Thread.sleep(200);
                    if (mistakes.repeats) {
                        invoices.add(order);
                    } else {
                        invoices.addIfAbsent(order);
                    }
                }
                consumer.commitSync();
            }
        } catch (KafkaException e) {
            System.out.println("restarting after " + e);
        }
    }

    /** Two processes copy each order to another topic, in transactions. */
    static Scenario transactions() {
        var kafka = Kafka.at(ADDRESS).topic("orders", 2).topic("invoices", 1);
        var copying = kafka.processing("orders", s -> kafka.values("invoices"));
        return withOrders(Scenario.processes(2, KafkaScenarios::copy), kafka).check(copying.atLeastOnce(RECOVERY),
                copying.atMostOnce(), kafka.acknowledgedRecordsSurvive("invoices", RECOVERY));
    }

    private static void copy(int node) throws InterruptedException {
        try (var consumer = consumer("classic"); var producer = producer("transactional.id", "copier-" + node)) {
            producer.initTransactions();
            while (true) {
                var orders = consumer.poll(Duration.ofSeconds(5));
                if (!orders.isEmpty()) {
                    producer.beginTransaction();
                    orders.forEach(order -> producer.send(new ProducerRecord<>("invoices", order.value())));
                    Thread.sleep(500);
                    producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
                    producer.commitTransaction();
                }
            }
        } catch (KafkaException e) {
            System.out.println("restarting after " + e);
        }
    }

    /** Each of two processes publishes a record with a compressor that has native code. */
    static Scenario compression() {
        var kafka = Kafka.at(ADDRESS).topic("orders", 1);
        List<String> codecs = List.of("zstd", "snappy");
        return Scenario.processes(2, node -> {
            String codec = codecs.get(node - 1);
            producer("compression.type", codec).send(new ProducerRecord<>("orders", codec));
            Thread.sleep(Long.MAX_VALUE);
        }).uses(kafka).rounds(1).runsFor(Duration.ofSeconds(5)).check(kafka.published("orders", RECOVERY, s -> codecs));
    }

    /** A consumer reads the bytes and the header of each record through TLS. */
    static Scenario encrypted() {
        var kafka = Kafka.at(ADDRESS).topic("orders", 1).tls();
        var invoices = Scenario.fake(Invoices.class, () -> new InvoiceList(new ArrayList<>()));
        return Scenario.processes(1, () -> describe(invoices.client())).uses(kafka).rounds(1)
                .clientsSend(kafka.servers(),
                        rng -> Produce.ofBytes("orders", null, new byte[] {0, -1}).withHeader("trace", "t1"))
                .runsFor(Duration.ofSeconds(5))
                .eventually("all-read", RECOVERY, s -> s.of(invoices).all().size() == kafka.records("orders").size()
                        && s.of(invoices).all().stream().allMatch("[0, -1] t1"::equals));
    }

    private static void describe(Invoices invoices) {
        Map<String, Object> settings = Map.of("bootstrap.servers", ADDRESS, "security.protocol", "SSL",
                "group.id", "billing", "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                consumer.poll(Duration.ofSeconds(5)).forEach(record -> invoices.add(Arrays.toString(record.value())
                        + " " + new String(record.headers().lastHeader("trace").value(), StandardCharsets.UTF_8)));
            }
        }
    }

    /** A producer sends a record each second to three brokers, which get all faults. */
    static Scenario replication(Setup setup) {
        String acks = setup.bug("acks-1", "only the leader acknowledges a record") ? "1" : "all";
        var kafka = Kafka.at(ADDRESS).brokers(3).topic("orders", 1);
        return Scenario.processes(Scenario.process("shop", arguments -> publish(acks)))
                .uses(kafka).runsFor(Duration.ofSeconds(60))
                .tolerates(Fault.CRASH, Fault.PARTITION).serverFaults(1)
                .check(kafka.acknowledgedRecordsSurvive("orders", RECOVERY));
    }

    private static void publish(String acks) throws InterruptedException {
        try (var producer = producer("acks", acks)) {
            for (int order = 1;; order++) {
                producer.send(new ProducerRecord<>("orders", "o" + order));
                Thread.sleep(1000);
            }
        }
    }
}
