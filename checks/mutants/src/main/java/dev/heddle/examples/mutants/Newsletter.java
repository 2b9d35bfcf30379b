package dev.heddle.examples.mutants;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.mutants.SqlSession.Columns;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Readers, topics and subscriptions, with forms as replies. It takes no locks, and relies on unique constraints. */
public final class Newsletter {
    private static final String SCHEMA = """
            CREATE TABLE readers (id bigserial PRIMARY KEY, email text NOT NULL %s, unsubscribe_token uuid NOT NULL);
            CREATE TABLE consents (reader_id bigint NOT NULL REFERENCES readers, source text NOT NULL,
                given_at timestamptz NOT NULL DEFAULT now());
            CREATE TABLE topics (id bigserial PRIMARY KEY, name text NOT NULL %s);
            CREATE TABLE subscriptions (reader_id bigint NOT NULL REFERENCES readers,
                topic_id bigint NOT NULL REFERENCES topics %s);
            CREATE TABLE preferences (reader_id bigint NOT NULL REFERENCES readers %s, frequency text NOT NULL);
            """;
    private static final String UNIQUE_VIOLATION = "23505";

    private final SqlPool pool;

    private Newsletter(Safeguards safeguards) {
        this.pool = new SqlPool(safeguards);
    }

    public static Scenario scenario(Setup setup) {
        Safeguards safeguards = Safeguards.of(Newsletter.class, setup);
        String schema = SCHEMA.formatted(
                safeguards.clause("email-unique", "UNIQUE"),
                safeguards.clause("topic-unique", "UNIQUE"),
                safeguards.clause("subscription-unique", ", UNIQUE (reader_id, topic_id)"),
                safeguards.clause("preference-unique", "UNIQUE"));
        return Scenario.processes(1, () -> new Newsletter(safeguards).start())
                .uses(SqlPool.server(schema))
                .requests("newsletter.http")
                .tolerates(Fault.CRASH, Fault.SERVICE);
    }

    private void start() throws IOException {
        new WebRoutes()
                .on("POST /readers", this::register)
                .on("PUT /readers/*/topics/*", this::subscribe)
                .on("PUT /readers/*/preferences", this::prefer)
                .on("GET /readers/*", this::show)
                .on("GET /topics", this::listTopics)
                .serve();
    }

    private WebReply register(WebRequest request) throws Exception {
        String email = request.field("email");
        String source = request.field("source");
        String insert = "INSERT INTO readers (email, unsubscribe_token) VALUES (?, ?) RETURNING id";
        try {
            return pool.transaction("register-transaction", sql -> {
                if (!sql.query("SELECT id FROM readers WHERE email = ?", email).isEmpty()) {
                    throw new RefusedRequest(409, "already registered");
                }
                long id = sql.first(insert, email, UUID.randomUUID()).number("id");
                sql.update("INSERT INTO consents (reader_id, source) VALUES (?, ?)", id, source);
                return WebReply.text(201, Long.toString(id));
            });
        } catch (SQLException e) {
            if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
                throw new RefusedRequest(409, "already registered");
            }
            throw e;
        }
    }

    private WebReply subscribe(WebRequest request) throws Exception {
        String topic = request.part(2);
        return pool.transaction("subscribe-transaction", sql -> {
            requireReader(sql, request.id());
            long topicId = findOrCreateTopic(sql, topic);
            sql.update("INSERT INTO subscriptions VALUES (?, ?) ON CONFLICT DO NOTHING", request.id(), topicId);
            return WebReply.form(200, Map.of("subscribed", topic));
        });
    }

    private static long findOrCreateTopic(SqlSession sql, String name) throws SQLException {
        String select = "SELECT id FROM topics WHERE name = ?";
        List<Columns> known = sql.query(select, name);
        if (!known.isEmpty()) {
            return known.get(0).number("id");
        }
        sql.update("INSERT INTO topics (name) VALUES (?) ON CONFLICT DO NOTHING", name);
        return sql.first(select, name).number("id");
    }

    private WebReply prefer(WebRequest request) throws Exception {
        String upsert = """
                INSERT INTO preferences VALUES (?, ?)
                ON CONFLICT (reader_id) DO UPDATE SET frequency = excluded.frequency RETURNING frequency""";
        return pool.autoCommit(sql -> {
            requireReader(sql, request.id());
            return WebReply.form(200, sql.first(upsert, request.id(), request.field("frequency")).values());
        });
    }

    private static void requireReader(SqlSession sql, long id) throws SQLException {
        sql.first("SELECT id FROM readers WHERE id = ?", id);
    }

    private WebReply listTopics(WebRequest request) throws Exception {
        String select = "SELECT string_agg(name, ',' ORDER BY name) AS topics FROM topics";
        return WebReply.form(200, pool.autoCommit(sql -> sql.first(select)).values());
    }

    private WebReply show(WebRequest request) throws Exception {
        String select = """
                SELECT email,
                    (SELECT source FROM consents WHERE reader_id = r.id) AS consent,
                    (SELECT frequency FROM preferences WHERE reader_id = r.id) AS frequency,
                    (SELECT string_agg(name, ',' ORDER BY name) FROM subscriptions JOIN topics t ON t.id = topic_id
                        WHERE reader_id = r.id) AS topics
                FROM readers r WHERE id = ?""";
        return WebReply.form(200, pool.autoCommit(sql -> sql.first(select, request.id())).values());
    }
}
