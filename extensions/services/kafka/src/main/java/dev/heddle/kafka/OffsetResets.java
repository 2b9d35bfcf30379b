package dev.heddle.kafka;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * A detector for consumers that skip to the end of a partition, as with {@code auto.offset.reset=latest}. Such a
 * consumer finds no committed offset, asks for the latest one, and fetches from there. Each request may go to another
 * broker.
 */
final class OffsetResets {
    private static final long UNKNOWN = -1;

    /** The end of the partition for each consumer that has found no committed offset, and has not fetched since. */
    private final Map<Reader, Long> ends = new HashMap<>();

    private record Reader(String clientId, TopicPartition partition) {}

    /** @param offset negative if none is committed */
    void foundCommitted(String clientId, TopicPartition partition, long offset) {
        ends.compute(new Reader(clientId, partition), (reader, old) -> offset < 0 ? UNKNOWN : null);
    }

    void foundLatest(String clientId, TopicPartition partition, long offset) {
        ends.replace(new Reader(clientId, partition), offset);
    }

    /** Records a fetch, and returns true if it completes a reset. */
    boolean fetches(String clientId, TopicPartition partition, long offset) {
        return Long.valueOf(offset).equals(ends.remove(new Reader(clientId, partition)));
    }
}
