package dev.heddle.examples.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.ConfigFactory;
import dev.heddle.Heddle;
import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.postgres.Postgres;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.R2dbcDataIntegrityViolationException;
import io.r2dbc.spi.R2dbcRollbackException;
import io.r2dbc.spi.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.journal.inmem.InmemJournal;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/** R2DBC's driver and pool on {@link Postgres}, with the kinds of statement that the R2DBC journal uses. */
class R2dbcTest {

    private static final String URL = "r2dbc:pool:postgresql://shop:secret@db/shop?maxSize=2&initialSize=1";
    private static final String SCHEMA =
            "CREATE TABLE events (n BIGINT PRIMARY KEY, tags TEXT ARRAY, written TIMESTAMP WITH TIME ZONE)";
    private static final String APPEND = """
            INSERT INTO events (n, tags, written) VALUES ($1, $2, GREATEST(transaction_timestamp(),
            (SELECT written + '1 microsecond'::interval FROM events WHERE n = $1 - 1))) RETURNING written""";

    @Test
    void stampsEventsWithTheStartOfTheirTransaction() {
        Heddle.settings().seed(1).executions(2).fuzz(() -> storing(2, Scenario.processes(1, () -> {
            Connection connection = connect();
            await(connection.beginTransaction());
            Instant begun = Instant.now();
            Thread.sleep(1000);
            List<Instant> written = times(append(connection).add().bind("$1", 2L).bindNull(1, String[].class));
            assertEquals(0, Duration.between(written.get(0), begun).toMillis(), 100);
            assertEquals(written.get(0).plusNanos(1000), written.get(1));
            assertEquals(written, times(connection.createStatement(
                    "SELECT written FROM events WHERE written < statement_timestamp() - interval '900 milliseconds'")));
            await(connection.commitTransaction());
            Thread.sleep(Long.MAX_VALUE);
        })));
    }

    @Test
    void failsTheCommitOfAnAbortedTransaction() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> storing(1, Scenario.processes(1, () -> {
            Connection connection = connect();
            await(connection.beginTransaction());
            times(append(connection));
            assertThrows(R2dbcDataIntegrityViolationException.class, () -> times(append(connection)));
            assertThrows(R2dbcRollbackException.class, () -> await(connection.commitTransaction()));
            times(append(connection));
            Thread.sleep(Long.MAX_VALUE);
        })));
    }

    @Test
    void startsAPluginWhoseConnectionFactoryNamesTheDatabase() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> storing(1, Scenario.processes(1,
                () -> ActorSystem.create("shop", ConfigFactory.load(ConfigFactory.parseString("""
                        pekko.persistence.journal.plugin = own
                        own { class = "%s", use-connection-factory = factory }
                        factory { url = "", driver = postgres, host = db, port = 5432, database = shop }
                        """.formatted(ConnectingJournal.class.getName()))))
                        .actorOf(Props.create(JdbcPluginTest.Word.class, JdbcPluginTest.Word::new)))));
    }

    /** A journal that signals when it has started. */
    public static final class ConnectingJournal extends InmemJournal {
        public ConnectingJournal() {
            times(append(connect()));
        }
    }

    private static Connection connect() {
        return await(ConnectionFactories.get(URL).create());
    }

    private static Statement append(Connection connection) {
        return connection.createStatement(APPEND).bind(0, 1L).bind(1, new String[] {"all"});
    }

    private static List<Instant> times(Statement statement) {
        return await(Flux.from(statement.execute())
                .concatMap(result -> result.map(row -> row.get("written", Instant.class))).collectList());
    }

    private static <T> T await(Publisher<T> publisher) {
        return Flux.from(publisher).blockLast();
    }

    private static Scenario storing(int events, ProcessScenario scenario) {
        var database = Postgres.at(URL).sql(SCHEMA);
        return scenario.uses(database)
                .eventually("stored", Duration.ofSeconds(10), s -> s.of(database).get("events").size() == events);
    }
}
