package dev.heddle.examples.bugs;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.Props;
import akka.kafka.Subscriptions;
import akka.kafka.TopicPartitionsAssigned;
import akka.kafka.javadsl.Consumer;
import dev.heddle.api.Scenario;
import java.time.Duration;
import org.apache.kafka.common.TopicPartition;
import scala.collection.Set;

/** Alpakka Kafka 872: a source keeps emitting the buffered records of a partition that it has lost in a rebalance. */
final class RevokedRecords {
    /** The number of records that may have left the source before the rebalance. */
    private static final int IN_FLIGHT = 2;

    private RevokedRecords() {}

    record Bill(TopicPartition partition, long offset) {}

    /** An actor that counts the records received from other consumers' partitions since the last rebalance. */
    static final class Biller extends AbstractActor {
        private Set<TopicPartition> assigned;
        private int foreignRecords;

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(TopicPartitionsAssigned.class, assignment -> {
                assigned = assignment.topicPartitions();
                foreignRecords = 0;
            }).match(Bill.class, bill -> {
                if (!assigned.contains(bill.partition())) {
                    foreignRecords++;
                }
            }).build();
        }
    }

    static Scenario scenario() {
        return Backlog.consumedBy(system -> {
            ActorRef biller = system.actorOf(Props.create(Biller.class, Biller::new), "biller");
            var subscription = Subscriptions.topics(Backlog.TOPIC).withRebalanceListener(biller);
            Consumer.plainSource(Backlog.settings(system), subscription)
                    .throttle(1, Duration.ofSeconds(1))
                    .map(record -> new Bill(new TopicPartition(record.topic(), record.partition()), record.offset()))
                    .runForeach(bill -> biller.tell(bill, ActorRef.noSender()), system);
        }).never("bills-revoked-partition",
                s -> s.all(Biller.class).stream().anyMatch(biller -> biller.foreignRecords > IN_FLIGHT));
    }
}
