package dev.heddle.api.kafka;

import dev.heddle.api.Program;
import dev.heddle.harness.search.watchdog.Watchdog;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.system.container.ContainerImage;
import dev.heddle.system.container.SimulatedContainer;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A single broker in KRaft mode, in place of the Apache and Confluent images. */
final class KafkaImage implements ContainerImage {
    private static final String PREFIX = "KAFKA_";
    private static final int CLIENT_PORT = 9092;
    private static final int ZOOKEEPER_PORT = 2181;

    /** The settings that tie a broker to its container's network and files. Heddle supplies its own values. */
    private static final String WIRING = "(advertised.)?listeners|listener.security.protocol.map|(broker|node).id"
            + "|inter.broker.listener.name|process.roles|controller.(listener|quorum).*|zookeeper.*|log.dirs?";

    @Override
    public void start(SimulatedContainer container) throws Exception {
        Map<String, String> settings = settings(container);
        requireSupported(container, settings);
        int port = container.hostPort(container.spec().ports().keySet().stream().filter(one -> one != ZOOKEEPER_PORT)
                .findFirst().orElse(CLIENT_PORT));
        String controller = "localhost:" + container.process().jvm().tcp().freePort();
        settings.keySet().removeIf(key -> key.matches(WIRING));
        settings.put("listeners", "PLAINTEXT://:" + port + ",CONTROLLER://" + controller);
        settings.put("advertised.listeners", "PLAINTEXT://localhost:" + port);
        settings.put("controller.quorum.voters", "1@" + controller);
        KafkaBrokers broker = Kafka.load(program(), new KafkaBrokers.Layout(
                List.of(InetSocketAddress.createUnresolved("localhost", port)), Map.of(), settings, List.of()));
        if (!container.image().isFrom("apache/kafka.*") || !container.image().tag().equals(Kafka.VERSION)) {
            container.runsInstead("Kafka " + Kafka.VERSION);
        }
        container.process().loadsFrom(broker.getClass().getClassLoader());
        container.runMain(() -> {
            broker.start(0);
            return null;
        });
    }

    /**
     * Returns the settings from the environment variables, where one, two and three underscores stand for ".", "_" and
     * "-".
     */
    private static Map<String, String> settings(SimulatedContainer container) {
        Map<String, String> settings = new TreeMap<>();
        container.spec().environment().forEach((name, value) -> {
            if (name.startsWith(PREFIX)) {
                settings.put(name.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.')
                        .replace("...", "-").replace("..", "_"), value);
            }
        });
        return settings;
    }

    private static void requireSupported(SimulatedContainer container, Map<String, String> settings) {
        String command = String.join(" ", container.spec().command());
        String listeners = settings.get("listeners") + " " + settings.get("listener.security.protocol.map");
        if (listeners.matches(".*(SASL|SSL).*")) {
            throw container.unsupported("SASL or TLS", "use a PLAINTEXT listener");
        } else if (settings.containsKey("config.providers")) {
            throw container.unsupported("config providers", "set the values directly, as a provider reads the host");
        } else if (settings.getOrDefault("controller.quorum.voters", "").contains(",")
                || !settings.getOrDefault("process.roles", "controller").contains("controller")
                || !settings.getOrDefault("zookeeper.connect", "localhost:").startsWith("localhost:")) {
            throw container.unsupported("other brokers or an external ZooKeeper",
                    "use a single container, or Kafka.at(address).brokers(number) in a scenario");
        } else if (container.spec().ports().keySet().stream().filter(port -> port != ZOOKEEPER_PORT).count() > 1) {
            throw container.unsupported("the ports " + container.spec().ports().keySet(), "expose only one port");
        } else if (!container.spec().files().isEmpty()) {
            throw container.unsupported("the file " + container.spec().files().firstKey(), "configure it via withEnv");
        } else if (!command.isEmpty() && !command.endsWith("/testcontainers_start.sh")) {
            throw container.unsupported("the command '" + command + "'", "configure it via withEnv");
        }
    }

    private static Program program() {
        try {
            // The first use downloads Kafka, which must not count as a hanging test.
            return Unsimulated.call(() -> Watchdog.excusing(() -> Kafka.withOwnJar(Kafka.fromMaven())));
        } catch (IllegalArgumentException e) {
            throw Carrier.refusal("started a Kafka container, but the Kafka jars are missing", e.getMessage());
        }
    }
}
