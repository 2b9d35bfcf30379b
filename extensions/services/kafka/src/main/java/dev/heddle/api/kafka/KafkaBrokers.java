package dev.heddle.api.kafka;

import dev.heddle.api.Experimental;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.Consumer;

/**
 * The brokers of one execution. This interface is internal: it connects {@link Kafka} with the code on the brokers'
 * classpath.
 */
@Experimental
public interface KafkaBrokers {
    /**
     * The settings of all brokers.
     *
     * @param addresses the unresolved address of each broker, whose host is the name of its node
     * @param topics the number of partitions, by topic
     * @param overrides {@code server.properties} entries
     * @param tlsHosts the names in the brokers' certificate; empty if clients connect without TLS
     */
    @Experimental
    record Layout(List<InetSocketAddress> addresses, Map<String, Integer> topics, Map<String, String> overrides,
            List<String> tlsHosts) {}

    /** Runs the broker with the given index in the calling process, until that broker has shut down. */
    void run(int broker) throws Exception;

    /** Starts the broker with the given index in the calling process, and waits until it accepts clients. */
    void start(int broker) throws Exception;

    /** Returns true if a broker is running and the topics have been created. */
    boolean isReady(int broker);

    /** Produces a record from a broker's process, and passes the stored record or an exception to the callback. */
    void produce(int broker, Produce.WithHeaders command, Consumer<Object> reply);

    /** Returns the names of the application's topics. */
    SortedSet<String> topics();

    /** Returns the leader's name for each partition of a topic, or {@code none}. */
    List<String> leaders(String topic);

    /**
     * Implements {@link Kafka#records}.
     *
     * @param withOpen true to include the records of open transactions
     */
    List<KafkaRecord> records(String topic, boolean withOpen);

    /** Implements {@link Kafka#acknowledged}. */
    List<KafkaRecord> acknowledged(String topic);

    /** Implements {@link Kafka#committedOffsets}. */
    Map<Integer, Long> committedOffsets(String group, String topic);
}
