package dev.heddle.examples.mutants;

import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.http.HttpService;
import dev.heddle.examples.mutants.SqlSession.Columns;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Orders for posters, with a transactional outbox. A relay sends each charge and refund to a payment provider, which
 * ignores a repeated idempotency key. A client may also repeat an order, with the same reference.
 */
public final class PosterOrders {
    private static final String SCHEMA = """
            CREATE TABLE orders (id bigserial PRIMARY KEY, reference text NOT NULL %s, cents bigint NOT NULL,
                status text NOT NULL);
            CREATE TABLE outbox (id bigserial PRIMARY KEY, idempotency_key uuid NOT NULL, path text NOT NULL,
                body text NOT NULL);
            """;
    private static final String PROVIDER = "http://payments:8080";
    private static final long CENTS_PER_POSTER = 1_200;
    private static final int TIMEOUT_MILLIS = 5_000;

    private final Safeguards safeguards;
    private final SqlPool pool;

    private PosterOrders(Safeguards safeguards) {
        this.safeguards = safeguards;
        this.pool = new SqlPool(safeguards);
    }

    public static Scenario scenario(Setup setup) {
        Safeguards safeguards = Safeguards.of(PosterOrders.class, setup);
        return Scenario.processes(2, () -> new PosterOrders(safeguards).start())
                .uses(SqlPool.server(SCHEMA.formatted(safeguards.clause("reference-unique", "UNIQUE"))))
                .uses(HttpService.of(PROVIDER, request -> new HttpReply(200, "accepted")))
                .requests("poster-orders.http")
                .tolerates(Fault.CRASH, Fault.SERVICE, Fault.HTTP_ERROR);
    }

    private void start() throws IOException {
        Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(this::relay, 5, 5, TimeUnit.SECONDS);
        new WebRoutes()
                .on("POST /orders", this::place)
                .on("POST /orders/*/cancellation", this::cancel)
                .on("GET /orders/*", this::show)
                .serve();
    }

    private WebReply place(WebRequest request) throws Exception {
        String reference = request.field("reference");
        long cents = request.positive("posters") * CENTS_PER_POSTER;
        String select = "SELECT * FROM orders WHERE reference = ?";
        String insert = """
                INSERT INTO orders (reference, cents, status) VALUES (?, ?, 'placed')
                ON CONFLICT DO NOTHING RETURNING *""";
        return pool.transaction("place-transaction", sql -> {
            List<Columns> known = sql.query(select, reference);
            if (!known.isEmpty()) {
                return WebReply.json(200, known.get(0));
            }
            List<Columns> created = sql.query(insert, reference, cents);
            if (created.isEmpty()) {
                return WebReply.json(200, sql.first(select, reference));
            }
            enqueue(sql, "/charges", created.get(0));
            return WebReply.json(201, created.get(0));
        });
    }

    private WebReply cancel(WebRequest request) throws Exception {
        String select = "SELECT * FROM orders WHERE id = ?" + safeguards.clause("cancel-lock", "FOR UPDATE");
        return pool.transaction("cancel-transaction", sql -> {
            if (sql.first(select, request.id()).text("status").equals("cancelled")) {
                throw new RefusedRequest(409, "already cancelled");
            }
            Columns order = sql.first("UPDATE orders SET status = 'cancelled' WHERE id = ? RETURNING *", request.id());
            enqueue(sql, "/refunds", order);
            return WebReply.json(200, order);
        });
    }

    private WebReply show(WebRequest request) throws Exception {
        return WebReply.json(200, pool.autoCommit(sql -> sql.first("SELECT * FROM orders WHERE id = ?", request.id())));
    }

    private static void enqueue(SqlSession sql, String path, Columns order) throws SQLException {
        String body = "{\"order\":" + order.number("id") + ",\"cents\":" + order.number("cents") + "}";
        sql.update("INSERT INTO outbox (idempotency_key, path, body) VALUES (?, ?, ?)", UUID.randomUUID(), path, body);
    }

    private void relay() {
        try {
            boolean hasSent = true;
            while (hasSent) {
                hasSent = pool.transaction("relay-transaction", this::sendOldest);
            }
        } catch (Exception e) {
            System.err.println("the relay will try again: " + e);
        }
    }

    private boolean sendOldest(SqlSession sql) throws SQLException, IOException {
        List<Columns> oldest =
                sql.query("SELECT * FROM outbox ORDER BY id LIMIT 1" + safeguards.clause("relay-lock", "FOR UPDATE"));
        if (oldest.isEmpty()) {
            return false;
        }
        send(oldest.get(0));
        sql.update("DELETE FROM outbox WHERE id = ?", oldest.get(0).number("id"));
        return true;
    }

    private static void send(Columns message) throws IOException {
        var call = (HttpURLConnection) URI.create(PROVIDER + message.text("path")).toURL().openConnection();
        try {
            call.setConnectTimeout(TIMEOUT_MILLIS);
            call.setReadTimeout(TIMEOUT_MILLIS);
            call.setRequestProperty("Content-Type", "application/json");
            call.setRequestProperty("Idempotency-Key", message.text("idempotency_key"));
            call.setDoOutput(true);
            call.getOutputStream().write(message.text("body").getBytes(StandardCharsets.UTF_8));
            if (call.getResponseCode() != 200) {
                throw new IOException("the provider responded with " + call.getResponseCode());
            }
        } finally {
            call.disconnect();
        }
    }
}
