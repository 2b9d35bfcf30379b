package dev.heddle.examples.bugs;

import akka.actor.ActorSystem;
import akka.kafka.CommitterSettings;
import akka.kafka.Subscriptions;
import akka.kafka.javadsl.Committer;
import akka.kafka.javadsl.Consumer;
import dev.heddle.api.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Alpakka Kafka issue 1263: a partition is revoked and assigned again while its stream is busy. The old stream then
 * requests one more batch and stops, so the new stream skips that batch.
 */
final class LostBatch {
    private LostBatch() {}

    /** The work done by all consumers. It survives their restarts. */
    public interface BilledOffsets {
        void bill(int partition, long offset);

        List<String> gaps();
    }

    private record GapFinder(Map<Integer, Long> next, List<String> gaps) implements BilledOffsets {
        @Override
        public void bill(int partition, long offset) {
            long expected = next.getOrDefault(partition, 0L);
            if (offset > expected) {
                gaps.add("offsets " + expected + " to " + (offset - 1) + " of partition " + partition);
            }
            next.merge(partition, offset + 1, Math::max);
        }
    }

    static Scenario scenario() {
        var billed = Scenario.fake(BilledOffsets.class, () -> new GapFinder(new TreeMap<>(), new ArrayList<>()));
        return Backlog.consumedBy(system -> consume(system, billed.client()))
                .always("no-record-skipped", s -> s.of(billed).gaps().isEmpty());
    }

    /** Runs a stream for each partition, with small batches and blocking work, like the reporter's test. */
    private static void consume(ActorSystem system, BilledOffsets billed) {
        var settings = Backlog.settings(system).withProperty("max.poll.records", "3");
        Consumer.committablePartitionedSource(settings, Subscriptions.topics(Backlog.TOPIC))
                .runForeach(partition -> partition.second().map(message -> {
                    Thread.sleep(3000);
                    billed.bill(message.record().partition(), message.record().offset());
                    return message.committableOffset();
                }).runWith(Committer.sink(CommitterSettings.create(system).withMaxBatch(1)), system), system);
    }
}
