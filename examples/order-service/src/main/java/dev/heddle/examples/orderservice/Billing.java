package dev.heddle.examples.orderservice;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.kafka.CommitterSettings;
import org.apache.pekko.kafka.ConsumerSettings;
import org.apache.pekko.kafka.Subscriptions;
import org.apache.pekko.kafka.javadsl.Committer;
import org.apache.pekko.kafka.javadsl.Consumer;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Source;

/** One member of the consumer group that adds a row to the table {@code invoices} for each order. */
public final class Billing {

    private static final String INSERT = "INSERT INTO invoices VALUES (?, ?, ?) ON CONFLICT DO NOTHING";

    private final ActorSystem<?> system;
    private final Config config;
    private final Executor blocking;

    private Billing(ActorSystem<?> system) {
        this.system = system;
        config = system.settings().config();
        blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
    }

    public static void main(String[] arguments) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "billing", ConfigFactory.load("billing"));
        RestartSettings backoff = RestartSettings.create(Duration.ofSeconds(1), Duration.ofSeconds(5), 0.1);
        RestartSource.withBackoff(backoff, new Billing(system)::consume).run(system);
    }

    private Source<Done, ?> consume() {
        var settings = ConsumerSettings.create(system, new StringDeserializer(), new StringDeserializer());
        var orders = Subscriptions.topics(config.getString("kafka.topic"));
        if (!config.getBoolean("billing.commit-after-billing")) {
            return Consumer.atMostOnceSource(settings, orders).mapAsync(1, this::bill);
        }
        return Consumer.committableSource(settings, orders)
                .mapAsync(1, message -> bill(message.record()).thenApply(done -> message.committableOffset()))
                .via(Committer.flow(CommitterSettings.create(system)));
    }

    private CompletionStage<Done> bill(ConsumerRecord<String, String> order) {
        return CompletableFuture.supplyAsync(() -> insertInvoice(order.value(), order.key()), blocking);
    }

    private Done insertInvoice(String orderId, String customer) {
        // An order can arrive twice. If the invoice's id is derived from the order, the second insert does nothing.
        String id = config.getBoolean("billing.idempotent") ? "invoice-" + orderId : UUID.randomUUID().toString();
        try (ShopTransaction transaction = ShopTransaction.begin(config);
                PreparedStatement insert = transaction.connection().prepareStatement(INSERT)) {
            insert.setString(1, id);
            insert.setString(2, orderId);
            insert.setString(3, customer);
            insert.executeUpdate();
            transaction.commit();
            return Done.getInstance();
        } catch (SQLException e) {
            throw new IllegalStateException("cannot bill order " + orderId, e);
        }
    }
}
