package dev.heddle.examples.shop;

import com.typesafe.config.Config;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.projection.jdbc.JdbcSession;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/** The projection that adds a row to the table {@code sales} for each order that was paid. */
final class Sales extends JdbcHandler<EventEnvelope<OrderEntity.Paid>, Sales.Transaction> {

    private static final ProjectionId ID = ProjectionId.of("sales", OrderEntity.TAG);

    /** Runs the projection on one node of the cluster. */
    static void start(ActorSystem<?> system) {
        ClusterSingleton.get(system).init(
                SingletonActor.of(ProjectionBehavior.create(projection(system)), "sales")
                        .withStopMessage(ProjectionBehavior.stopMessage()));
    }

    private static Projection<EventEnvelope<OrderEntity.Paid>> projection(ActorSystem<?> system) {
        Config config = system.settings().config().getConfig("shop.sales");
        SourceProvider<Offset, EventEnvelope<OrderEntity.Paid>> events =
                EventSourcedProvider.eventsByTag(system, JdbcReadJournal.Identifier(), OrderEntity.TAG);
        Supplier<Transaction> transactions = () -> Transaction.begin(config.getString("url"));
        return config.getBoolean("exactly-once")
                ? JdbcProjection.exactlyOnce(ID, events, transactions, Sales::new, system)
                : JdbcProjection.atLeastOnce(ID, events, transactions, Sales::new, system);
    }

    @Override
    public void process(Transaction transaction, EventEnvelope<OrderEntity.Paid> paid) throws SQLException {
        try (PreparedStatement insert = transaction.connection().prepareStatement("INSERT INTO sales VALUES (?, ?)")) {
            insert.setString(1, paid.persistenceId());
            insert.setInt(2, paid.event().cents());
            insert.executeUpdate();
        }
    }

    record Transaction(Connection connection) implements JdbcSession {

        static Transaction begin(String url) {
            try {
                Connection connection = DriverManager.getConnection(url);
                connection.setAutoCommit(false);
                return new Transaction(connection);
            } catch (SQLException e) {
                throw new IllegalStateException("cannot connect to " + url, e);
            }
        }

        @Override
        public <R> R withConnection(Function<Connection, R> work) throws Exception {
            return work.apply(connection);
        }

        @Override
        public void commit() throws SQLException {
            connection.commit();
        }

        @Override
        public void rollback() throws SQLException {
            connection.rollback();
        }

        @Override
        public void close() throws SQLException {
            connection.close();
        }
    }
}
