package dev.heddle.sql;

import static dev.heddle.sql.Jdbc.first;
import static dev.heddle.sql.Jdbc.run;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.postgres.Postgres;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;

/** A service with a list of requests and no property. It is correct, apart from the given mistake. */
final class Bookshop {

    private static final String URL = "jdbc:postgresql://db/shop?user=shop";
    private static final String SCHEMA = """
            CREATE TABLE books (id serial PRIMARY KEY, title text, author text, stock int, salt text, at timestamp);
            CREATE TABLE sales (id serial, book int);
            CREATE TABLE visits (book int PRIMARY KEY)""";

    /** The mistakes that only a derived request, a derived state, a fault or a read can show. */
    enum Mistake {
        NONE,
        EDIT_WRITES_ALL_FIELDS,
        SALE_TAKES_NO_LOCK,
        SALE_HAS_NO_TRANSACTION,
        CACHE_TAKES_NO_LOCK,
        NEVER_RECONNECTS
    }

    private final Mistake mistake;
    private final Map<String, String> cache = new ConcurrentHashMap<>();

    private volatile boolean disconnected;

    private Bookshop(Mistake mistake) {
        this.mistake = mistake;
    }

    static Scenario scenario(Mistake mistake) {
        String requests = switch (mistake) {
            case NONE -> "bookshop";
            case EDIT_WRITES_ALL_FIELDS, CACHE_TAKES_NO_LOCK -> "edits";
            case SALE_TAKES_NO_LOCK, SALE_HAS_NO_TRANSACTION, NEVER_RECONNECTS -> "sales";
        };
        return Scenario.processes(1, () -> new Bookshop(mistake).serve()).uses(Postgres.at(URL).sql(SCHEMA))
                .requests("requests/" + requests + ".http").tolerates(Fault.SERVICE);
    }

    private void serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", exchange -> {
            Object result;
            try (Connection connection = DriverManager.getConnection(URL)) {
                result = disconnected ? 500 : handle(exchange, connection);
            } catch (SQLException e) {
                disconnected = mistake == Mistake.NEVER_RECONNECTS;
                result = 500;
            }
            byte[] body = (result instanceof String text ? text : "{}").getBytes(UTF_8);
            exchange.sendResponseHeaders(result instanceof Integer status ? status : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    /** Returns a status, or the body of a success. */
    private Object handle(HttpExchange request, Connection connection) throws SQLException, IOException {
        String[] path = request.getRequestURI().getPath().split("/");
        String id = path[path.length - 1];
        return switch (request.getRequestMethod() + " " + path[1]) {
            case "POST books" -> first(connection, "INSERT INTO books VALUES (DEFAULT, 'Emma', 'Austen', 3, '"
                    + UUID.randomUUID().hashCode() + "', now()) RETURNING json_build_object('id', id)");
            case "PATCH books" -> edit(connection, id, new String(request.getRequestBody().readAllBytes(), UTF_8));
            case "POST sales" -> sell(connection, id);
            case "GET titles" -> title(connection, id);
            case "GET sales" -> first(connection, "SELECT count(*) FROM sales");
            default -> {
                run(connection, "INSERT INTO visits VALUES (" + id + ") ON CONFLICT DO NOTHING");
                yield book(connection, id);
            }
        };
    }

    private static String book(Connection connection, String id) throws SQLException {
        return first(connection,
                "SELECT json_build_object('title', title, 'author', author) FROM books WHERE id = " + id);
    }

    private String edit(Connection connection, String id, String changes) throws SQLException {
        String old = mistake == Mistake.EDIT_WRITES_ALL_FIELDS
                ? "'" + book(connection, id) + "'::jsonb"
                : "jsonb_build_object('title', title, 'author', author)";
        String merged = "(" + old + " || '" + changes + "'::jsonb)";
        synchronized (cacheLock()) {
            try {
                return first(connection, "UPDATE books SET title = " + merged + " ->> 'title', author = " + merged
                        + " ->> 'author' WHERE id = " + id
                        + " RETURNING json_build_object('title', title, 'author', author)");
            } finally {
                cache.remove(id);
            }
        }
    }

    private String title(Connection connection, String id) throws SQLException {
        synchronized (cacheLock()) {
            if (!cache.containsKey(id)) {
                cache.put(id,
                        first(connection, "SELECT json_build_object('title', title) FROM books WHERE id = " + id));
            }
            return cache.getOrDefault(id, "null");
        }
    }

    private Object cacheLock() {
        return mistake == Mistake.CACHE_TAKES_NO_LOCK ? new Object() : cache;
    }

    private int sell(Connection connection, String id) throws SQLException {
        connection.setAutoCommit(mistake == Mistake.SALE_HAS_NO_TRANSACTION);
        boolean checksFirst = mistake == Mistake.SALE_TAKES_NO_LOCK;
        if (checksFirst && first(connection, "SELECT stock FROM books WHERE id = " + id).equals("0")) {
            return 409;
        }
        String condition = checksFirst ? "" : " AND stock > 0";
        if (first(connection, "UPDATE books SET stock = stock - 1 WHERE id = " + id + condition + " RETURNING id")
                .isEmpty()) {
            return 409;
        }
        run(connection, "INSERT INTO sales (book) VALUES (" + id + ")");
        connection.setAutoCommit(true);
        return 201;
    }
}
