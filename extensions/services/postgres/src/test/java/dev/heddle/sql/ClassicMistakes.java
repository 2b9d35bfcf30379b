package dev.heddle.sql;

import static dev.heddle.sql.Jdbc.first;
import static dev.heddle.sql.Jdbc.prepare;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.postgres.Postgres;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URL;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** Small services with well-known mistakes in their use of PostgreSQL. The bug {@code mistake} switches each on. */
final class ClassicMistakes {
    private static final String URL = "jdbc:postgresql://db/shop?user=shop&password=secret&socketTimeout=20";
    private static final Duration RECOVERY = Duration.ofMinutes(2);

    private ClassicMistakes() {}

    private interface Work {
        void run(Connection connection, String argument) throws SQLException, InterruptedException;
    }

    static Scenario lostUpdate(Setup setup) {
        String lock = setup.bug("mistake", "the balance is read without a lock") ? "" : " FOR UPDATE";
        var database =
                Postgres.at(URL).sql("CREATE TABLE account AS SELECT 0 AS balance; CREATE TABLE deposits (id text)");
        return service(database, 1, (connection, id) -> {
            connection.setAutoCommit(false);
            int balance = first(prepare(connection, "SELECT balance FROM account" + lock).executeQuery());
            prepare(connection, "UPDATE account SET balance = ?", balance + 1).execute();
            prepare(connection, "INSERT INTO deposits VALUES (?)", id).execute();
            connection.commit();
        }).always("all-deposits-count",
                s -> database.rows("TABLE account").get(0).get(0).equals(database.rows("TABLE deposits").size()));
    }

    static Scenario writeSkew(Setup setup) {
        int isolation = setup.bug("mistake", "snapshot isolation is taken for serializability")
                ? Connection.TRANSACTION_REPEATABLE_READ
                : Connection.TRANSACTION_SERIALIZABLE;
        var database = Postgres.at(URL).sql("CREATE TABLE bookings (guest text)");
        return service(database, 1, (connection, guest) -> {
            connection.setTransactionIsolation(isolation);
            connection.setAutoCommit(false);
            if (first(prepare(connection, "SELECT count(*) FROM bookings").executeQuery()) == 0) {
                prepare(connection, "INSERT INTO bookings VALUES (?)", guest).execute();
            }
            connection.commit();
        }).never("double-booked", s -> s.of(database).get("bookings").size() > 1);
    }

    static Scenario blindRetry(Setup setup) {
        String key = setup.bug("mistake", "a retry has no idempotency key") ? "" : " PRIMARY KEY";
        var database = Postgres.at(URL).sql("CREATE TABLE payments (id text" + key + ")");
        return service(database, 3, (connection, id) -> {
            connection.setAutoCommit(false);
            prepare(connection, "INSERT INTO payments VALUES (?) ON CONFLICT DO NOTHING", id).execute();
            connection.commit();
        }).always("paid-once", s -> database.rows("SELECT id FROM payments GROUP BY id HAVING count(*) > 1").isEmpty());
    }

    static Scenario skippedSequence(Setup setup) {
        String unsent = setup.bug("mistake", "the poller assumes that ids commit in order")
                ? "id > (SELECT coalesce(max(id), 0) FROM sent)"
                : "id NOT IN (TABLE sent)";
        var database = Postgres.at(URL).sql("CREATE TABLE outbox (id serial, event text); CREATE TABLE sent (id int)");
        var shop = Scenario.process("shop", arguments -> serve(1,
                (connection, event) -> prepare(connection, "INSERT INTO outbox (event) VALUES (?)", event).execute()));
        var poller = Scenario.process("poller", arguments -> repeat((connection, none) -> {
            String forward = "INSERT INTO sent SELECT id FROM outbox WHERE " + unsent + " RETURNING id";
            prepare(connection, forward).execute();
        }));
        return withFaults(Scenario.processes(shop, poller), database).clientsSend(shop, rng -> "POST /e" + rng.number())
                .eventually("all-sent", RECOVERY,
                        s -> database.rows("SELECT id FROM outbox EXCEPT TABLE sent").isEmpty());
    }

    static Scenario orphanedLock(Setup setup) {
        var database = Postgres.at(URL).sql("CREATE TABLE job AS SELECT now() AS last_run");
        if (!setup.bug("mistake", "the server needs two hours to notice a dead client")) {
            database.setting("tcp_keepalives_idle", "10").setting("tcp_keepalives_interval", "5");
        }
        return withFaults(Scenario.processes(2, () -> repeat((connection, none) -> {
            connection.setAutoCommit(false);
            prepare(connection, "UPDATE job SET last_run = now()").execute();
            Thread.sleep(500);
            connection.commit();
        })), database).eventually("job-runs", RECOVERY,
                s -> database.rows("SELECT now() - last_run < '5s' FROM job").equals(List.of(List.of(true))));
    }

    private static Scenario service(Postgres database, int attempts, Work work) {
        return withFaults(Scenario.processes(2, () -> serve(attempts, work)), database)
                .clientsSend(rng -> "POST /r" + rng.number());
    }

    private static Scenario withFaults(dev.heddle.api.ProcessScenario scenario, Postgres database) {
        return scenario.uses(database).runsFor(Duration.ofSeconds(30)).tolerates(Fault.CRASH, Fault.SHUTDOWN,
                Fault.PARTITION, Fault.SERVICE, Fault.SLOW_SERVICE, Fault.TOO_MANY_CONNECTIONS);
    }

    private static void serve(int attempts, Work work) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> {
            String argument = exchange.getRequestURI().getPath().substring(1);
            boolean done = IntStream.range(0, attempts).anyMatch(attempt -> succeeds(work, argument));
            exchange.sendResponseHeaders(done ? 200 : 503, -1);
            exchange.close();
        });
        server.start();
    }

    /** Does some work once a second, and connects again after an error. */
    private static void repeat(Work work) throws InterruptedException {
        while (!succeeds((connection, none) -> {
            while (true) {
                work.run(connection, none);
                Thread.sleep(1000);
            }
        }, "")) {
            Thread.sleep(1000);
        }
    }

    private static boolean succeeds(Work work, String argument) {
        try (Connection connection = DriverManager.getConnection(URL)) {
            work.run(connection, argument);
            return true;
        } catch (SQLException | InterruptedException e) {
            return false;
        }
    }
}
