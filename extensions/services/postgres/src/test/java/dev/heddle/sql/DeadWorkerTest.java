package dev.heddle.sql;

import static dev.heddle.sql.Jdbc.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.heddle.Heddle;
import dev.heddle.api.Fault;
import dev.heddle.api.Property;
import dev.heddle.api.Scenario;
import dev.heddle.api.fuzz.ScenarioSupplier;
import dev.heddle.api.postgres.Postgres;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A request only stores a job. If the worker dies, each later request succeeds, and none is ever completed. */
@Tag("long")
class DeadWorkerTest {
    private static final String URL = "jdbc:postgresql://db/shop?user=shop";

    /** More invoices than a random execution creates. Only the search for a limit gets this far. */
    private static final int MANY = 105;

    private enum Worker {
        RETRIES,
        DIES_OF_ERROR,
        HALTS_IF_MANY
    }

    private record Billing(Worker worker, Semaphore jobs) {

        static Scenario scenario(Worker worker) {
            return Scenario.processes(1, () -> new Billing(worker, new Semaphore(0)).serve())
                    .uses(Postgres.at(URL).sql("CREATE TABLE invoices (id serial, state text)"))
                    .requests("requests/invoices.http").tolerates(Fault.SERVICE);
        }

        private void serve() throws IOException {
            new Thread(this::work).start();
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/", exchange -> {
                boolean isPost = exchange.getRequestMethod().equals("POST");
                try (Connection connection = DriverManager.getConnection(URL)) {
                    byte[] body = run(connection, isPost ? "INSERT INTO invoices (state) VALUES ('queued')"
                            : "SELECT state FROM invoices").getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                } catch (SQLException e) {
                    exchange.sendResponseHeaders(500, -1);
                } finally {
                    jobs.release(isPost ? 1 : 0);
                    exchange.close();
                }
            });
            server.start();
        }

        private void work() {
            boolean isAlive = true;
            while (isAlive) {
                jobs.acquireUninterruptibly();
                try (Connection connection = DriverManager.getConnection(URL)) {
                    run(connection, "UPDATE invoices SET state = 'sent'");
                    if (worker == Worker.HALTS_IF_MANY
                            && Integer.parseInt(Jdbc.first(connection, "SELECT count(*) FROM invoices")) == MANY) {
                        Runtime.getRuntime().halt(1);
                    }
                } catch (SQLException e) {
                    jobs.release();
                    isAlive = worker != Worker.DIES_OF_ERROR;
                }
            }
        }
    }

    private static void search(ScenarioSupplier scenario) {
        Heddle.settings().seed(1).executions(4).fuzz(scenario);
    }

    private static String failureOf(ScenarioSupplier scenario) {
        return assertThrows(AssertionError.class, () -> search(scenario)).getMessage().replaceAll("\\s+", " ");
    }

    @Test
    void aWorkerThatDiesFails() {
        String message = failureOf(() -> Billing.scenario(Worker.DIES_OF_ERROR));
        assertTrue(message.contains("atomicity violated") && message.contains("is never completed either"), message);
    }

    @Test
    void aWorkerThatRetriesPasses() {
        search(() -> Billing.scenario(Worker.RETRIES));
    }

    @Test
    void aQuestionInAnExecutionThatTrialsShareIsAsked() {
        String message = failureOf(
                () -> Billing.scenario(Worker.HALTS_IF_MANY).check(Property.staysAvailable(Duration.ofMinutes(2))));
        assertTrue(message.contains(".accepts(") && message.contains("which nobody ordered"), message);
    }
}
