package dev.heddle.examples.guarantees;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Scenario;
import dev.heddle.api.postgres.Postgres;
import dev.heddle.examples.guarantees.Wire.Add;
import dev.heddle.examples.guarantees.Wire.Added;
import dev.heddle.examples.guarantees.Wire.Numbers;
import dev.heddle.examples.guarantees.Wire.Request;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.jdbc.JdbcSession;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/**
 * An exactly-once projection handles each event once. It copies the events of five sharded lists from the real JDBC
 * journal into a table of the same PostgreSQL, and a read returns that table.
 */
public final class Projections extends JdbcHandler<EventEnvelope<Added>, Projections.Transaction> {
    private static final String URL = "jdbc:postgresql://db:5432/numbers?user=numbers&socketTimeout=20";
    private static final int LISTS = 5;

    private Projections() {}

    static Scenario scenario() {
        Postgres database = Postgres.at(URL).script("schema/postgres/postgres-create-schema.sql").script("schema.sql")
                // By default, a node that loses power keeps the lock on the projection's offset for two hours.
                .setting("idle_in_transaction_session_timeout", "60s");
        return Clusters.serving(ClientWorkload.set(), Projections::start).uses(database)
                .config("""
                        pekko-persistence-jdbc.shared-databases.slick {
                          profile = "slick.jdbc.PostgresProfile$"
                          db { url = "%s", driver = org.postgresql.Driver }
                          db { numThreads = 2, maxConnections = 2, minConnections = 1 }
                          db.transactionIsolation = READ_COMMITTED
                        }
                        jdbc-journal.use-shared-db = slick
                        jdbc-read-journal.use-shared-db = slick
                        jdbc-snapshot-store.use-shared-db = slick
                        pekko.projection.jdbc {
                          dialect = postgres-dialect
                          blocking-jdbc-dispatcher.thread-pool-executor.fixed-pool-size = 2
                        }""".formatted(URL));
    }

    private static ActorRef<Request> start(ActorSystem<?> system) {
        ShardedDaemonProcess.get(system).init(ProjectionBehavior.Command.class, "copy", 1,
                number -> ProjectionBehavior.create(projection(system)), ProjectionBehavior.stopMessage());
        ActorRef<ShardingEnvelope<Request>> lists = NumberList.startSharded(system);
        return Clusters.front(system, request -> {
            if (request instanceof Add add) {
                lists.tell(new ShardingEnvelope<>("list" + add.number() % LISTS, add));
            } else {
                system.dispatchers().lookup(DispatcherSelector.blocking())
                        .execute(() -> copied().ifPresent(request.replyTo()::tell));
            }
        });
    }

    private static Projection<EventEnvelope<Added>> projection(ActorSystem<?> system) {
        return JdbcProjection.exactlyOnce(ProjectionId.of("copy", NumberList.TAG),
                EventSourcedProvider.<Added>eventsByTag(system, JdbcReadJournal.Identifier(), NumberList.TAG),
                Transaction::begin, Projections::new, system);
    }

    @Override
    public void process(Transaction transaction, EventEnvelope<Added> added) throws SQLException {
        try (PreparedStatement insert = transaction.connection().prepareStatement("INSERT INTO copied VALUES (?)")) {
            insert.setInt(1, added.event().number());
            insert.executeUpdate();
        }
    }

    /** Reads the table, unless that fails. A duplicate is negated, so that the workload reports it as invented. */
    private static Optional<Numbers> copied() {
        String query = "SELECT CASE count(*) WHEN 1 THEN number ELSE -number END FROM copied GROUP BY number";
        try (Connection connection = DriverManager.getConnection(URL);
                PreparedStatement select = connection.prepareStatement(query);
                ResultSet rows = select.executeQuery()) {
            List<Integer> numbers = new ArrayList<>();
            while (rows.next()) {
                numbers.add(rows.getInt(1));
            }
            return Optional.of(new Numbers(numbers));
        } catch (SQLException unavailable) {
            return Optional.empty();
        }
    }

    /** The projection's session. */
    public record Transaction(Connection connection) implements JdbcSession {
        static Transaction begin() {
            try {
                Connection opened = DriverManager.getConnection(URL);
                opened.setAutoCommit(false);
                return new Transaction(opened);
            } catch (SQLException e) {
                throw new IllegalStateException("cannot connect to " + URL, e);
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
