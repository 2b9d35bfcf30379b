package dev.heddle.sql;

import static dev.heddle.sql.Jdbc.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.Heddle;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.api.postgres.Postgres;
import dev.heddle.postgres.PostgresServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs that use the real server. They also test the preloaded library. */
@Tag("long")
class PostgresTest {
    private static final String URL = "jdbc:postgresql://localhost/shop";

    private interface Session {
        void use(Connection connection) throws Exception;
    }

    /** Returns a scenario that fails unless the session gets to its end. */
    private static Scenario running(Postgres database, Session session) {
        return Scenario.processes(1, () -> {
            try (Connection connection = DriverManager.getConnection(URL, "ann", "it's secret")) {
                session.use(connection);
                run(connection, "CREATE TABLE done AS SELECT 1");
            }
            Thread.sleep(Long.MAX_VALUE);
        }).uses(database).eventually("done", Duration.ofMinutes(10), s -> !database.rows("TABLE done").isEmpty());
    }

    private static void passes(ScenarioSupplier scenario) {
        Heddle.settings().seed(1).executions(1).fuzz(scenario);
    }

    private static String fails(String fact, ScenarioSupplier scenario) {
        String message = assertThrows(Throwable.class, () -> passes(scenario)).getMessage();
        assertTrue(message.contains(fact), message);
        return message;
    }

    @Test
    void allUsesHaveTheResultsOfAFreeRunningServer() {
        passes(() -> running(Postgres.at(URL), connection -> RecordedUses.main(URL)));
    }

    @Test
    void theOwnerNeedsHerPassword() {
        passes(() -> running(Postgres.at(URL).user("ann", "it's secret").sql("CREATE USER bob PASSWORD 'scram'"),
                connection -> {
                    assertEquals("[[ann, shop]]", run(connection, "SELECT current_user, current_database()"));
                    assertEquals("28P01",
                            assertThrows(SQLException.class, () -> DriverManager.getConnection(URL, "ann", "x"))
                                    .getSQLState());
                    DriverManager.getConnection(URL, "bob", "scram").close();
                }));
    }

    @Test
    void statementsThatNeedTheServersOwnProcessesEnd() {
        passes(() -> running(Postgres.at(URL), connection -> {
            for (String sql : List.of("CREATE DATABASE other", "CHECKPOINT", "DROP DATABASE other",
                    "ALTER SYSTEM SET work_mem = '5MB'", "SELECT pg_reload_conf()", "SELECT pg_sleep(1)")) {
                run(connection, sql);
            }
            assertEquals("[[5MB]]", run(connection, "SHOW work_mem"));
        }));
    }

    @Test
    void aBatchThatLosesItsConnectionThrowsAnSqlException() {
        passes(() -> running(Postgres.at(URL), connection -> {
            try (Connection impatient = DriverManager.getConnection(URL + "?socketTimeout=1", "ann", "it's secret")) {
                PreparedStatement slow = impatient.prepareStatement("SELECT pg_sleep(5)");
                slow.addBatch();
                assertThrows(SQLException.class, slow::executeBatch);
            }
        }));
    }

    @Test
    void aDriverCancelsAStatementInSimulatedTime() {
        passes(() -> running(Postgres.at(URL), connection -> {
            PreparedStatement sleep = connection.prepareStatement("SELECT pg_sleep(3600)");
            sleep.setQueryTimeout(60);
            assertEquals("57014", assertThrows(SQLException.class, sleep::execute).getSQLState());
        }));
    }

    @Test
    void aScriptMayCreateTheDatabaseAndItsOwner() {
        passes(() -> running(Postgres.at(URL).user("ann", "it's secret").sql("""
                CREATE USER "ann";
                CREATE DATABASE shop OWNER ann;
                \\connect shop
                CREATE TABLE names (name text);
                """).sql("INSERT INTO names VALUES (current_user)"),
                connection -> assertEquals("[[ann]]", run(connection, "TABLE names"))));
    }

    @Test
    void scriptsAreThoseOfPsql() {
        passes(() -> {
            var database = Postgres.at(URL).sql("""
                    CREATE DATABASE other;
                    \\connect other
                    CREATE EXTENSION pgcrypto;
                    SELECT pg_sleep(100);
                    CREATE TABLE names (name text);
                    COPY names FROM stdin;
                    Bob
                    ann
                    \\.
                    """);
            return running(database, connection -> {}).always("sorted-as-in-english",
                    s -> database.rowsIn("other", "TABLE names ORDER BY name").toString().equals("[[ann], [Bob]]"));
        });
    }

    @Test
    void propertiesGetJavaTypes() {
        passes(() -> {
            var database = Postgres.at(URL);
            return running(database, connection -> {}).always("typed", s -> database.rows(
                    "SELECT 1, 2::int8, 1.50, true, NULL, '2026-01-02 05:00+02'::timestamptz, ARRAY[1, 2], '{}'::jsonb")
                    .get(0)
                    .equals(Arrays.asList(1, 2L, new BigDecimal("1.50"), true, null,
                            OffsetDateTime.parse("2026-01-02T03:00Z"), List.of(1, 2), "{}")));
        });
    }

    @Test
    void propertiesSeeOnlyCommittedRowsAndDoNotWaitForLocks() {
        passes(() -> {
            var database = Postgres.at(URL);
            return running(database, connection -> {
                for (String sql : List.of("CREATE TABLE t (n int)", "BEGIN", "INSERT INTO t VALUES (1)", "LOCK t",
                        "ROLLBACK")) {
                    run(connection, sql);
                }
                assertEquals("[[1]]", run(connection, "SELECT count(*) FROM pg_stat_activity WHERE datname = 'shop'"));
            }).always("empty", s -> database.rows("SELECT random() FROM t").isEmpty());
        });
    }

    @Test
    void aPropertySeesTheClockThroughAView() {
        fails("fresh violated", () -> {
            var database = Postgres.at(URL).sql("CREATE VIEW late AS SELECT WHERE now() > '2026-01-01 00:00:30Z'");
            return running(database, connection -> Thread.sleep(40_000)).always("fresh",
                    s -> database.rows("TABLE late").isEmpty());
        });
    }

    @Test
    void aPropertyOnATableThatNeverExistsIsNoPass() {
        fails("relation \"typo\" does not exist", () -> {
            var database = Postgres.at(URL);
            return running(database, connection -> {}).always("empty", s -> database.rows("TABLE typo").isEmpty());
        });
    }

    @Test
    void aScheduleRecordsTheServersVersion() throws IOException {
        String message = fails("empty violated", () -> {
            var database = Postgres.at(URL);
            return running(database, connection -> {}).always("empty", s -> s.of(database).isEmpty());
        });
        String file = Pattern.compile("[\\w./-]+/\\w+\\.schedule").matcher(message).results().findFirst().orElseThrow()
                .group();
        assertTrue(Files.readString(Path.of(file)).contains("servers: postgresql-" + PostgresServer.majorVersion()));
    }

    @Test
    void aPropertyCannotWrite() {
        fails("read-only transaction", () -> {
            var database = Postgres.at(URL);
            return running(database, connection -> {}).always("writes",
                    s -> database.rows("CREATE TABLE t ()").isEmpty());
        });
    }

    @Test
    void sqlCannotStartAProgram() {
        fails("which starts a program",
                () -> running(Postgres.at(URL), one -> run(one, "COPY (SELECT) TO PROGRAM 'true'")));
    }

    @Test
    void sqlCannotWriteARealFile() {
        fails("which writes a file", () -> running(Postgres.at(URL), one -> run(one, "COPY (SELECT) TO '/dev/null'")));
    }

    @Test
    void sqlCannotReachAnotherServer() {
        fails("which connects to another server", () -> running(Postgres.at(URL),
                one -> run(one, "CREATE EXTENSION dblink; SELECT dblink_connect('host=localhost')")));
    }

    @Test
    void sqlCannotCreateATablespace() {
        fails("which writes a file",
                () -> running(Postgres.at(URL), one -> run(one, "CREATE TABLESPACE t LOCATION '/absent'")));
    }

    @Test
    void sqlCannotReadARealFile() {
        fails("which reads a file",
                () -> running(Postgres.at(URL), one -> run(one, "SELECT pg_read_file('/etc/passwd')")));
    }

    @Test
    void theRandomDeviceIsVirtual() {
        passes(() -> running(Postgres.at(URL), connection -> {
            run(connection, "SELECT lo_import('/dev/urandom', 7)");
            assertEquals("[[1024]]", run(connection, "SELECT length(lo_get(7))"));
        }));
    }

    @Test
    void aPropertyNeedsNoFreeConnection() {
        fails("few-sessions violated", () -> {
            var database = Postgres.at(URL).setting("max_connections", "4");
            return running(database, connection -> {
                for (int i = 0; i < 3; i++) {
                    DriverManager.getConnection(URL, "ann", "");
                }
            }).always("few-sessions",
                    s -> database.rows("SELECT FROM pg_stat_activity WHERE usename = 'ann'").size() < 4);
        });
    }

    @Test
    void aPropertyWhoseColumnIsRenamedIsNoPass() {
        fails("column \"n\" does not exist", () -> {
            var database = Postgres.at(URL).sql("CREATE TABLE t (n int)");
            return running(database, connection -> {
                run(connection, "ALTER TABLE t RENAME n TO m");
                Thread.sleep(60_000);
            }).always("empty", s -> database.rows("SELECT n FROM t").isEmpty());
        });
    }

    @Test
    void anErrorLateInAQueryHasItsStatement() {
        fails("rejects \"SELECT 1; SELECT 1/0\"", () -> running(Postgres.at(URL), connection -> {
            Thread.sleep(2000);
            DriverManager.getConnection(URL + "?preferQueryMode=simple", "ann", "").createStatement()
                    .execute("SELECT 1; SELECT 1/0");
        }));
    }

    @Test
    void aMainMethodThatLosesItsConnectionStartsAgain() {
        Heddle.settings().seed(1).executions(10).fuzz(() -> Scenario.processes(1, () -> {
            try (Connection connection = DriverManager.getConnection(URL + "?socketTimeout=2", "ann", "")) {
                while (true) {
                    run(connection, "SELECT pg_sleep(1)");
                }
            }
        }).uses(Postgres.at(URL)).runsFor(Duration.ofSeconds(20))
                .tolerates(Fault.PARTITION, Fault.SLOW_SERVICE, Fault.SERVICE, Fault.TOO_MANY_CONNECTIONS)
                .accepts(exitIn("dev.heddle.sql.Jdbc.run")).accepts(exitIn("org.postgresql.Driver.connect")));
    }

    private static String exitIn(String method) {
        return "no-uncaught-exception exit by exception@" + method + " from " + PostgresTest.class.getName()
                + ".aMainMethodThatLosesItsConnectionStartsAgain";
    }

    @Test
    void anApplicationThatNeverLogsInIsNoPass() {
        fails("no client ever logged in", () -> Scenario.processes(1, () -> {
            assertThrows(SQLException.class, () -> DriverManager.getConnection(URL, "ann", "wrong"));
            Thread.sleep(Long.MAX_VALUE);
        }).uses(Postgres.at(URL).user("ann", "right")));
    }

    @Test
    void aMainMethodThatThrowsStartsAgain() {
        passes(() -> running(Postgres.at(URL).sql("CREATE SEQUENCE starts"), connection -> {
            Thread.sleep(2000);
            assertEquals("[[2]]", run(connection, "SELECT nextval('starts')"));
        }).runsFor(Duration.ofMinutes(1)).skipProperties("no-uncaught-exception"));
    }

    @Test
    void aThreadThatInheritsNothingFindsTheDriver() {
        passes(() -> running(Postgres.at(URL), connection -> {
            var lookup = new FutureTask<>(() -> ServiceLoader.load(Driver.class).findFirst().orElseThrow());
            new Thread(null, lookup, "lookup", 0, false).start();
            assertEquals(org.postgresql.Driver.class, lookup.get().getClass());
        }));
    }

    @Test
    void anEndlessReplyIsNamed() {
        fails("sent 128 MiB", () -> running(Postgres.at(URL),
                one -> run(one, "SELECT repeat('x', 100000), generate_series(1, 2000000000)")));
    }

    @Test
    void anEndlessStatementIsNamed() {
        fails("LOOP END LOOP", () -> running(Postgres.at(URL), one -> run(one, "DO 'BEGIN LOOP END LOOP; END'")));
    }

    @Test
    void aFailedScriptIsNamedWithItsLine() {
        fails("script 1 of the database shop failed: line 2: ERROR",
                () -> running(Postgres.at(URL).sql("SELECT;\nCREATE TABEL t ();"), connection -> {}));
    }

    @Test
    void anInvalidSettingIsNamed() {
        fails("unrecognized configuration parameter \"typo\"",
                () -> running(Postgres.at(URL).setting("typo", "1"), one -> {}));
    }
}
