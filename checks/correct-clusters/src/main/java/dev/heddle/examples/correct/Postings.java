package dev.heddle.examples.correct;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;
import static dev.heddle.api.Fault.SHUTDOWN;
import static dev.heddle.api.pekko.Actors.cluster;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.Scenario;
import dev.heddle.api.jdbc.H2Database;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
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

/** A projection that copies each entry of the sharded daybooks into a table, exactly once. */
public final class Postings extends JdbcHandler<EventEnvelope<Daybook.Posted>, Postings.Session> {
    private static final String URL = "jdbc:h2:mem:postings";

    private Postings() {}

    /** One transaction. */
    public record Session(Connection connection) implements JdbcSession {
        static Session open() {
            try {
                Connection opened = DriverManager.getConnection(URL);
                opened.setAutoCommit(false);
                return new Session(opened);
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

    @Override
    public void process(Session session, EventEnvelope<Daybook.Posted> posted) throws SQLException {
        try (PreparedStatement insert = session.connection().prepareStatement("INSERT INTO postings VALUES (?, ?)")) {
            insert.setString(1, posted.persistenceId());
            insert.setInt(2, posted.event().entry());
            insert.executeUpdate();
        }
    }

    private static Projection<EventEnvelope<Daybook.Posted>> projection(ActorSystem<?> system) {
        return JdbcProjection.exactlyOnce(ProjectionId.of("postings", Daybook.TAG),
                EventSourcedProvider.<Daybook.Posted>eventsByTag(system, JdbcReadJournal.Identifier(), Daybook.TAG),
                Session::open, Postings::new, system);
    }

    private static ActorRef<ShardingEnvelope<Daybook.Command>> start(ActorSystem<?> system) {
        ShardedDaemonProcess.get(system).init(ProjectionBehavior.Command.class, "postings", 1,
                number -> ProjectionBehavior.create(projection(system)), ProjectionBehavior.stopMessage());
        return Daybook.startSharded(system);
    }

    static Scenario scenario() {
        H2Database database = H2Database.at(URL, "RUNSCRIPT FROM 'classpath:offsets.sql'");
        return cluster(3, Postings::start).uses(database)
                .clientsAsk((rng, client) -> {
                    int entry = rng.number();
                    return Daybook.addressed(entry, new Daybook.Post(entry, typedRef(client)));
                })
                .eventually("each-entry-once", Duration.ofMinutes(2), states -> {
                    List<List<Object>> rows = states.of(database).get("postings");
                    boolean hasEach = rows.size() >= states.replies(String.class).size();
                    return hasEach && Set.copyOf(rows).size() == rows.size();
                })
                .tolerates(CRASH, PARTITION, SHUTDOWN);
    }
}
