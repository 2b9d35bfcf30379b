package dev.heddle.sql;

import static dev.heddle.sql.Jdbc.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.Heddle;
import dev.heddle.api.Scenario;
import dev.heddle.api.Service;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.api.jdbc.H2Database;
import dev.heddle.api.postgres.Postgres;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rollback leaves a gap in a sequence. No serial run has that gap, but it is no bug. */
@Tag("long")
class InvoicesTest {

    private static final String POSTGRES = "jdbc:postgresql://db/shop?user=shop";
    private static final String H2 = "jdbc:h2:mem:shop";
    private static final String SCHEMA = """
            CREATE SEQUENCE numbers;
            CREATE TABLE invoices (number int, label varchar(20));
            CREATE TABLE ledger (entries int);
            INSERT INTO ledger VALUES (0)""";

    /** The source of the number that each attempt stores. */
    private enum Numbers {
        SEQUENCE,
        COUNTER,
        /** A sum in memory, to which a retry wrongly adds again. */
        BALANCE
    }

    private record Billing(String url, Numbers numbers, boolean checksVersion) {
        Scenario on(Service<?> database) {
            return Scenario.processes(1, this::serve).uses(database).requests("requests/invoices.http");
        }

        private void serve() throws IOException {
            AtomicInteger memory = new AtomicInteger();
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.setExecutor(Executors.newCachedThreadPool());
            server.createContext("/", exchange -> {
                try (exchange; Connection connection = DriverManager.getConnection(url)) {
                    if (exchange.getRequestMethod().equals("POST")) {
                        issueInvoice(connection, memory);
                        // The highest number could already be that of another request.
                        exchange.sendResponseHeaders(204, -1);
                        return;
                    }
                    byte[] body = Jdbc.first(connection, "SELECT coalesce(max(number), 0) FROM invoices")
                            .getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                } catch (SQLException e) {
                    throw new IOException(e);
                }
            });
            server.start();
        }

        private void issueInvoice(Connection connection, AtomicInteger memory) throws SQLException {
            connection.setAutoCommit(false);
            while (!tryToInsert(connection, memory)) {
                connection.rollback();
            }
            connection.setAutoCommit(true);
        }

        private boolean tryToInsert(Connection connection, AtomicInteger memory) throws SQLException {
            String entries = Jdbc.first(connection, "SELECT entries FROM ledger");
            int number = switch (numbers) {
                case SEQUENCE -> Integer.parseInt(Jdbc.first(connection, "SELECT nextval('numbers')"));
                case COUNTER -> memory.incrementAndGet();
                case BALANCE -> memory.addAndGet(25);
            };
            String label = numbers == Numbers.BALANCE ? "deposit" : "x" + Integer.toHexString(number + 9);
            run(connection, "INSERT INTO invoices VALUES (" + number + ", '" + label + "')");
            String condition = checksVersion ? " WHERE entries = " + entries : "";
            try (Statement update = connection.createStatement()) {
                return update.executeUpdate("UPDATE ledger SET entries = " + entries + " + 1" + condition) == 1;
            }
        }
    }

    private static void search(ScenarioSupplier scenario) {
        Heddle.settings().seed(1).executions(8).set("failOnWarnings", "true").fuzz(scenario);
    }

    @Test
    void aRetryMaySkipANumber() {
        search(() -> new Billing(POSTGRES, Numbers.SEQUENCE, true).on(Postgres.at(POSTGRES).sql(SCHEMA)));
    }

    @Test
    void aRetryMaySkipANumberInH2() {
        search(() -> new Billing(H2, Numbers.SEQUENCE, true).on(H2Database.at(H2, SCHEMA)));
    }

    @Test
    void aRetryMaySkipANumberOfACounterInMemory() {
        search(() -> new Billing(POSTGRES, Numbers.COUNTER, true).on(Postgres.at(POSTGRES).sql(SCHEMA)));
    }

    @Test
    void aRetryMustNotAddToABalanceTwice() {
        assertFails("invoices.number is 75",
                () -> new Billing(POSTGRES, Numbers.BALANCE, true).on(Postgres.at(POSTGRES).sql(SCHEMA)));
    }

    @Test
    void aCounterThatEqualsTheSequenceIsStillCompared() {
        assertFails("ledger.entries is 1, not 2",
                () -> new Billing(POSTGRES, Numbers.SEQUENCE, false).on(Postgres.at(POSTGRES).sql(SCHEMA)));
    }

    private static void assertFails(String difference, ScenarioSupplier scenario) {
        AssertionError failure = assertThrows(AssertionError.class, () -> search(scenario));
        assertTrue(failure.getMessage().replaceAll("\\s+", " ").contains(difference), failure::getMessage);
    }
}
