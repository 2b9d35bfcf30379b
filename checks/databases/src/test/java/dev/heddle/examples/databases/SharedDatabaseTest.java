package dev.heddle.examples.databases;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.jdbc.H2Database;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.time.Duration;
import java.time.Instant;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

/** Plain JDBC against an {@link H2Database}. */
class SharedDatabaseTest {

    private static final String URL = "jdbc:h2:mem:shop;MODE=PostgreSQL;LOCK_TIMEOUT=300000";
    private static final String SCHEMA = """
            CREATE TABLE stock (amount INT); INSERT INTO stock VALUES (0);
            CREATE TABLE names (name VARCHAR PRIMARY KEY); CREATE TABLE done (node INT PRIMARY KEY)""";

    private interface Work {
        void run(Connection connection) throws Exception;
    }

    @Test
    void aViolationShowsTheResultOfAQuery() {
        AssertionError found = assertThrows(AssertionError.class, () -> Heddle.settings().executions(1).fuzz(() -> {
            var database = H2Database.at("jdbc:h2:mem:stock", "CREATE TABLE stock (items INT) AS SELECT 7");
            return Scenario.processes(1, () -> Thread.sleep(1000)).uses(database)
                    .always("sold-out", s -> database.rows("SELECT items FROM stock").isEmpty());
        }));
        assertTrue(found.getMessage().contains("the result of SELECT items FROM stock is [[7]]"), found.getMessage());
    }

    @Test
    void waitsForARowUntilItsOwnerCommitsOrCrashes() {
        Heddle.settings().seed(1).executions(40).fuzz(() -> contending("UPDATE stock SET amount = amount + 1"));
    }

    @Test
    void waitsForAKeyUntilItsOwnerCommitsOrCrashes() {
        Heddle.settings().seed(1).executions(20)
                .fuzz(() -> contending("INSERT INTO names VALUES ('a') ON CONFLICT DO NOTHING"));
    }

    @Test
    void servesTheDataSourceOfH2WithAnyPassword() {
        Heddle.settings().executions(1).fuzz(() -> {
            var database = H2Database.at("jdbc:h2:mem:shop", SCHEMA);
            return Scenario.processes(1, () -> {
                JdbcDataSource source = new JdbcDataSource();
                source.setURL(database.url());
                source.getConnection("sa", "secret").createStatement().execute("INSERT INTO done VALUES (1)");
                Thread.sleep(Long.MAX_VALUE);
            }).uses(database).eventually("done", Duration.ofSeconds(1), s -> s.of(database).get("done").size() == 1);
        });
    }

    @Test
    void keepsItsTimeIfTheClockOfACallerJumps() {
        Heddle.settings().seed(1).executions(10).fuzz(() -> completing(2, connection -> {
            Instant last = Instant.MIN;
            for (int i = 0; i < 40; i++) {
                ResultSet time = connection.createStatement().executeQuery("SELECT CURRENT_TIMESTAMP");
                time.next();
                assertFalse(time.getObject(1, Instant.class).isBefore(last));
                last = time.getObject(1, Instant.class);
                connection.commit();
                Thread.sleep(500);
            }
        }).tolerates(Fault.SKEW).maxClockSkew(Duration.ofSeconds(5)).runsFor(Duration.ofSeconds(20)));
    }

    @Test
    void sendsTheCommitThatSwitchingToAutoCommitImplies() {
        Heddle.settings().seed(1).executions(1).fuzz(() -> completing(1, connection -> {
            connection.createStatement().execute("INSERT INTO names VALUES ('a')");
            long beforeNanos = System.nanoTime();
            connection.setAutoCommit(true);
            assertTrue(System.nanoTime() - beforeNanos > 10_000);
        }));
    }

    @Test
    void refersAUrlOfPostgresToTheRealServer() {
        Throwable error = assertThrows(IllegalArgumentException.class, () -> H2Database.at("jdbc:postgresql:shop", ""));
        assertTrue(error.getMessage().contains("use Postgres.at"), error.getMessage());
    }

    private static Scenario contending(String sql) {
        return completing(3, connection -> writeSlowly(connection, sql, 5)).tolerates(Fault.CRASH);
    }

    private static void writeSlowly(Connection connection, String sql, int seconds) throws Exception {
        connection.createStatement().execute(sql);
        Thread.sleep(seconds * 1000L);
        connection.commit();
    }

    /** Returns a scenario in which each node must complete some work. */
    private static Scenario completing(int nodes, Work work) {
        var database = H2Database.at(URL, SCHEMA);
        return Scenario.processes(nodes, node -> {
            Connection connection = DriverManager.getConnection(URL, "shop", "secret");
            connection.setAutoCommit(false);
            work.run(connection);
            writeSlowly(connection, "INSERT INTO done VALUES (" + node + ") ON CONFLICT DO NOTHING", 0);
            Thread.sleep(Long.MAX_VALUE);
        }).uses(database).eventually("done", Duration.ofSeconds(30), s -> s.of(database).get("done").size() == nodes);
    }
}
