package dev.heddle.examples.orderservice;

import com.typesafe.config.Config;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.kafka.ProducerSettings;
import org.apache.pekko.kafka.javadsl.SendProducer;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/** The projection that publishes each order to Kafka at least once. The key is the customer, the value the order. */
final class OrderPublisher extends Handler<EventEnvelope<OrderPlaced>> {

    private final SendProducer<String, String> producer;
    private final Config config;

    private OrderPublisher(SendProducer<String, String> producer, Config config) {
        this.producer = producer;
        this.config = config;
    }

    /** Runs the projection on one node of the cluster. */
    static void runInCluster(ActorSystem<?> system) {
        Config config = system.settings().config();
        var settings = ProducerSettings.create(system, new StringSerializer(), new StringSerializer());
        var producer = new SendProducer<>(settings, system);
        var projection = JdbcProjection.atLeastOnceAsync(
                ProjectionId.of("publisher", CustomerOrder.TAG),
                EventSourcedProvider.<OrderPlaced>eventsByTag(system, JdbcReadJournal.Identifier(), CustomerOrder.TAG),
                () -> ShopTransaction.begin(config),
                () -> new OrderPublisher(producer, config),
                system);
        ClusterSingleton.get(system).init(SingletonActor.of(ProjectionBehavior.create(projection), "publisher")
                .withStopMessage(ProjectionBehavior.stopMessage()));
    }

    /** Sends an order. The projection saves its offset when the returned stage completes. */
    @Override
    public CompletionStage<Done> process(EventEnvelope<OrderPlaced> envelope) {
        OrderPlaced order = envelope.event();
        var message = new ProducerRecord<>(config.getString("kafka.topic"), order.customer(), order.orderId());
        CompletionStage<Done> acknowledged = producer.send(message).thenApply(metadata -> Done.getInstance());
        return config.getBoolean("orders.await-acknowledgement")
                ? acknowledged
                : CompletableFuture.completedFuture(Done.getInstance());
    }
}
