package dev.heddle.sql;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;
import org.postgresql.util.PGobject;

/**
 * A program that runs the uses in {@code uses.txt}, and throws if a result differs. A step is {@code SESSION: SQL =>
 * RESULT}, or has a call of JDBC after an exclamation mark. If it waits, the next step begins.
 */
final class RecordedUses {
    private static final String RESET = "drop schema public cascade; create schema public;"
            + " create table t (id int primary key, n int not null); insert into t values (1, 10), (2, 20)";
    private static final Map<String, Integer> LEVELS = Map.of("read-committed", Connection.TRANSACTION_READ_COMMITTED,
            "repeatable-read", Connection.TRANSACTION_REPEATABLE_READ, "serializable",
            Connection.TRANSACTION_SERIALIZABLE);

    private final Connection connection;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    private RecordedUses(String url) throws SQLException {
        connection = DriverManager.getConnection(url);
    }

    /** Takes the URL of a scratch database, which may also be that of a free-running server. */
    public static void main(String... arguments) throws Exception {
        try (InputStream file = RecordedUses.class.getResourceAsStream("/uses.txt")) {
            List<String> uses = List.of(new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n\n"));
            for (String use : uses.subList(1, uses.size())) {
                List<String> steps = use.lines().skip(1).map(String::strip).toList();
                List<String> results = run(arguments[0], steps.stream().map(step -> step.split(" => ")[0]).toList());
                if (!results.equals(steps)) {
                    throw new AssertionError("expected " + use + "\nbut was " + results);
                }
            }
        }
    }

    private static List<String> run(String url, List<String> steps) throws Exception {
        List<RecordedUses> sessions = List.of(new RecordedUses(url), new RecordedUses(url), new RecordedUses(url));
        sessions.get(0).step(RESET);
        List<Future<String>> pending = new ArrayList<>();
        List<String> results = new ArrayList<>();
        for (String step : steps) {
            RecordedUses session = sessions.get(step.charAt(0) - 'a');
            String text = step.substring("a: ".length());
            Thread.sleep(text.equals("!pause") ? 2000 : 100);
            Future<String> result = text.equals("!pause")
                    ? CompletableFuture.completedFuture("ok")
                    : session.thread.submit(() -> session.step(text));
            pending.add(result);
            await(result, text.matches("!(slowly|many|copy|cursor|long).*") ? 3000 : 500);
            results.add(step + " => " + (result.isDone() ? "" : "waits, then "));
        }
        for (int i = 0; i < steps.size(); i++) {
            results.set(i, results.get(i) + await(pending.get(i), 5000));
        }
        for (RecordedUses session : sessions) {
            session.connection.close();
            session.thread.shutdown();
        }
        return results;
    }

    private static String await(Future<String> result, int millis) throws Exception {
        try {
            return result.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return "hangs";
        }
    }

    private String step(String text) throws IOException {
        String[] words = text.startsWith("!") ? (text + " ").split(" ", 2) : new String[] {"", text};
        try {
            return call(words[0], words[1].strip());
        } catch (SQLException e) {
            return "error " + e.getSQLState()
                    + (words[0].equals("!catch") ? " as " + e.getClass().getSimpleName() : "");
        }
    }

    private String call(String name, String sql) throws SQLException, IOException {
        return switch (name) {
            case "!begin", "!commit", "!rollback", "!read-only" -> control(name, sql);
            case "!product" -> connection.getMetaData().getDatabaseProductName();
            case "!notifications" -> connection.unwrap(PGConnection.class).getNotifications(300)[0].getParameter();
            case "!keys" -> keys(connection.prepareStatement(sql, new String[] {"id"}));
            case "!batch" -> batch(sql, IntStream.of(3, 1, 4));
            case "!many" -> batch("insert into t values (?, 0)", IntStream.range(10, 3010));
            case "!copy" -> copy();
            case "!cursor" -> cursor();
            case "!long" -> execute("select count(*) from t where '" + "x".repeat(600_000) + "' > ''");
            case "!json" -> execute(sql, emptyJson());
            case "!text" -> execute(sql, new UUID(1, 2).toString());
            case "!array" -> execute(sql, connection.createArrayOf("integer", new Integer[] {1, 2}));
            default -> execute(sql);
        };
    }

    private String control(String name, String level) throws SQLException {
        if (!level.isEmpty()) {
            connection.setTransactionIsolation(LEVELS.get(level));
        }
        switch (name) {
            case "!begin" -> connection.setAutoCommit(false);
            case "!commit" -> connection.commit();
            case "!rollback" -> connection.rollback();
            default -> connection.setReadOnly(true);
        }
        return "ok";
    }

    private String execute(String sql, Object... values) throws SQLException {
        PreparedStatement statement = Jdbc.prepare(connection, sql, values);
        return statement.execute() ? Jdbc.rows(statement.getResultSet()).toString()
                : sql.matches("(insert|update|delete|with) .*") ? "count " + statement.getUpdateCount() : "ok";
    }

    private static String keys(PreparedStatement insert) throws SQLException {
        insert.executeUpdate();
        return Jdbc.rows(insert.getGeneratedKeys()).toString();
    }

    private String batch(String sql, IntStream ids) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int id : ids.toArray()) {
            statement.setInt(1, id);
            statement.addBatch();
        }
        return "count " + statement.executeBatch().length;
    }

    private String copy() throws SQLException, IOException {
        var copy = connection.unwrap(PGConnection.class).getCopyAPI();
        String rows = IntStream.range(10_000, 50_000).mapToObj(id -> id + "\t1\n").collect(Collectors.joining());
        return copy.copyIn("copy t from stdin", new StringReader(rows)) + " "
                + copy.copyOut("copy t to stdout", new StringWriter());
    }

    private String cursor() throws SQLException {
        connection.setAutoCommit(false);
        PreparedStatement query = connection.prepareStatement("select * from t");
        query.setFetchSize(10_000);
        int count = Jdbc.rows(query.executeQuery()).size();
        connection.setAutoCommit(true);
        return "rows " + count;
    }

    private static PGobject emptyJson() throws SQLException {
        PGobject json = new PGobject();
        json.setType("jsonb");
        json.setValue("{}");
        return json;
    }
}
