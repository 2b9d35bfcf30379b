package dev.heddle.examples.databases;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Fault;
import dev.heddle.api.Program;
import dev.heddle.api.Scenario;
import dev.heddle.api.postgres.Postgres;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Plain JDBC against {@link Postgres}. */
class PostgresJdbcTest {

    private static final String URL = "jdbc:postgresql://db:5432/shop";
    private static final String SCHEMA = """
            CREATE TABLE stock (amount INT); INSERT INTO stock VALUES (0);
            CREATE TABLE names (name VARCHAR PRIMARY KEY); CREATE TABLE done (node INT PRIMARY KEY);
            CREATE TABLE counts (id INT PRIMARY KEY, name TEXT UNIQUE, n INT, data BYTEA)""";

    private interface Work {
        void run(Connection connection) throws Exception;
    }

    @Test
    void waitsForARowUntilItsOwnerCommitsOrCrashes() {
        Heddle.settings().seed(1).executions(10).fuzz(() -> contending("UPDATE stock SET amount = amount + 1"));
    }

    @Test
    void waitsForAKeyUntilItsOwnerCommitsOrCrashes() {
        Heddle.settings().seed(1).executions(10)
                .fuzz(() -> contending("INSERT INTO names VALUES ('a') ON CONFLICT DO NOTHING"));
    }

    @Test
    void rollsBackATransactionAfterItsTimeout() {
        Heddle.settings().executions(1).fuzz(() -> completing(1, connection -> {
            Connection limited = limitedToThreeSeconds();
            writeSlowly(limited, "INSERT INTO names VALUES ('a')", 2);
            writeSlowly(limited, "INSERT INTO names VALUES ('b')", 2);
            assertThrows(SQLException.class, () -> writeSlowly(limited, "INSERT INTO names VALUES ('c')", 4));
            assertEquals(2, connection.createStatement().executeUpdate("DELETE FROM names"));
        }));
    }

    @Test
    void releasesTheLocksOfASilentSessionAtItsTimeout() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> completing(1, connection -> {
            for (String sql : List.of("UPDATE stock SET amount = 1", "INSERT INTO names VALUES ('a')")) {
                Connection silent = limitedToThreeSeconds();
                run(silent, sql);
                long start = System.nanoTime();
                run(connection, sql);
                assertEquals(3, (System.nanoTime() - start) / 1e9, 0.5);
                assertFails("25P03", silent, "COMMIT");
            }
        }));
    }

    @Test
    void endsAWaitingStatementAtItsOwnTimeout() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> completing(1, connection -> {
            for (String sql : List.of("UPDATE stock SET amount = 1", "INSERT INTO names VALUES ('a')")) {
                run(connection, sql);
                assertFails("57014", limitedToThreeSeconds(), sql);
            }
        }));
    }

    @Test
    void givesEachTransactionItsOwnDeadline() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> completing(1, connection -> {
            Connection limited = limitedToThreeSeconds();
            for (String end : List.of("COMMIT", "rollback work;", "COMMIT")) {
                run(limited, "UPDATE stock SET amount = 1");
                Thread.sleep(2000);
                run(limited, end);
            }
        }));
    }

    @Test
    void sendsTheCommitThatSwitchingToAutoCommitImplies() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> completing(1, connection -> {
            Connection limited = limitedToThreeSeconds();
            run(limited, "INSERT INTO names VALUES ('a')");
            Thread.sleep(4000);
            assertThrows(SQLException.class, () -> limited.setAutoCommit(true));
            assertEquals(0, run(connection, "DELETE FROM names"));
        }));
    }

    @Test
    void failsWriteSkewBetweenSerializableTransactions() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> completing(1, first -> {
            Connection second = limitedToThreeSeconds();
            first.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            second.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            String ifEmpty = "INSERT INTO names SELECT '%s' WHERE NOT EXISTS (SELECT * FROM names)";
            run(first, ifEmpty.formatted("a"));
            run(second, ifEmpty.formatted("b"));
            first.commit();
            assertFails("40001", second, "COMMIT");

            // If only one transaction reads what the other writes, they are serializable.
            assertEquals(0, run(second, ifEmpty.formatted("b")));
            run(first, "INSERT INTO names VALUES ('c')");
            first.commit();
            second.commit();
        }));
    }

    @Test
    void abortsATransactionAtAFailedStatement() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> completing(1, connection -> {
            String insert = "INSERT INTO names VALUES ('a')";
            run(connection, insert);
            Savepoint savepoint = connection.setSavepoint();
            assertFails("23505", connection, insert);
            assertFails("25P02", connection, "DELETE FROM stock");
            connection.rollback(savepoint);
            assertFails("23505", connection, insert);
            connection.commit();
            run(connection, insert);
            assertFails("23505", connection, insert);
            run(DriverManager.getConnection(URL), insert);
            connection.rollback();
        }));
    }

    @Test
    void appliesEachOfSeveralConcurrentUpserts() {
        Heddle.settings().seed(1).executions(4).fuzz(() -> completing(3, connection -> {
            int id = 0;
            for (String action : List.of("(id) DO UPDATE SET n = counts.n + excluded.n", "(id) DO NOTHING",
                    "(name) DO UPDATE SET n = counts.n + 1 RETURNING n", "(name) DO NOTHING RETURNING *")) {
                id++;
                writeSlowly(connection, "INSERT INTO counts (id, name, n) VALUES (%d, '%<d', 1) ON CONFLICT %s"
                        .formatted(id, action), 1);
                Thread.sleep(5000 - System.currentTimeMillis() % 5000);
            }
            ResultSet sum = connection.createStatement().executeQuery("SELECT SUM(n) FROM counts");
            assertTrue(sum.next());
            assertEquals(8, sum.getInt(1));
        }));
    }

    @Test
    void keepsTheMeaningOfOnConflictAndReturning() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> completing(1, unused -> {
            Connection connection = DriverManager.getConnection(URL);
            String insert = "INSERT INTO counts AS c (id, name, data) VALUES (?, 'a, (?', ?) ON CONFLICT (id) DO ";
            String update = insert + "UPDATE SET data = excluded.data, n = ? WHERE c.n IS NULL RETURNING data -- ?";
            assertArrayEquals(new byte[] {-1},
                    bytes(connection, insert + "NOTHING RETURNING data", 1, new byte[] {-1}));
            assertArrayEquals(new byte[] {-2}, bytes(connection, update, 1, new byte[] {-2}, 7));
            assertNull(bytes(connection, update, 1, new byte[] {-3}, 8));
            assertFails("23505", connection,
                    "INSERT INTO counts (id, name) VALUES (2, 'a, (?') ON CONFLICT (id) DO NOTHING");
            assertThrows(SQLException.class,
                    () -> bytes(connection, "INSERT INTO counts (id) VALUES (3), (1) RETURNING *"));
            assertArrayEquals(new byte[] {-2}, bytes(connection, "DELETE FROM counts WHERE n = ? RETURNING data;", 7));
            assertEquals(0, run(connection, "DELETE FROM counts"));
        }));
    }

    @Test
    void servesAProcessWithItsOwnClassPath() {
        Heddle.settings().executions(2).fuzz(() -> {
            var database = Postgres.at(URL).sql(SCHEMA);
            var program = Program.inJars(OwnDriver.class.getName(),
                    List.of(location(OwnDriver.class), location(PGSimpleDataSource.class)));
            return Scenario.processes(Scenario.process("shop", program)).uses(database)
                    .eventually("done", Duration.ofSeconds(5), s -> s.of(database).get("done").size() == 1);
        });
    }

    public static final class OwnDriver {
        public static void main(String[] arguments) throws Exception {
            PGSimpleDataSource source = new PGSimpleDataSource();
            source.setURL(URL);
            source.getConnection().createStatement().execute("INSERT INTO done VALUES (1)");
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    private static Path location(Class<?> type) {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static Connection limitedToThreeSeconds() throws SQLException {
        Connection limited = DriverManager.getConnection(
                URL + "?options=-c%20idle_in_transaction_session_timeout=3s%20-c%20statement_timeout=3s");
        limited.setAutoCommit(false);
        return limited;
    }

    private static int run(Connection connection, String sql) throws SQLException {
        return connection.createStatement().executeUpdate(sql);
    }

    private static byte[] bytes(Connection connection, String query, Object... parameters) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(query);
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
        ResultSet result = statement.executeQuery();
        return result.next() ? result.getBytes(1) : null;
    }

    private static void assertFails(String state, Connection connection, String sql) {
        assertEquals(state, assertThrows(SQLException.class, () -> run(connection, sql)).getSQLState());
    }

    private static Scenario contending(String sql) {
        String test = PostgresJdbcTest.class.getName();
        // A node that loses its connection exits, and begins anew after its restart.
        return completing(3, connection -> writeSlowly(connection, sql, 5)).tolerates(Fault.CRASH).accepts(
                "no-uncaught-exception exit by exception@" + test + ".contending from " + test + ".completing");
    }

    private static void writeSlowly(Connection connection, String sql, int seconds) throws Exception {
        connection.createStatement().execute(sql);
        Thread.sleep(seconds * 1000L);
        connection.commit();
    }

    /** Returns a scenario in which each node must complete some work. */
    private static Scenario completing(int nodes, Work work) {
        // Without the timeout, a client that has lost power would keep its locks for hours.
        var database = Postgres.at(URL).sql(SCHEMA).setting("idle_in_transaction_session_timeout", "8s");
        return Scenario.processes(nodes, node -> {
            Connection connection = DriverManager.getConnection("jdbc:postgresql://db/shop", "shop", "secret");
            connection.setAutoCommit(false);
            work.run(connection);
            writeSlowly(connection, "INSERT INTO done VALUES (" + node + ") ON CONFLICT DO NOTHING", 0);
            Thread.sleep(Long.MAX_VALUE);
        }).uses(database).eventually("done", Duration.ofSeconds(30), s -> s.of(database).get("done").size() == nodes);
    }
}
