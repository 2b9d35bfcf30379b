package dev.heddle.examples.mutants;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.mutants.SqlSession.Columns;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Wiki pages with a history, optimistic versions and UUIDs. The service retries an append that meets another edit, but
 * leaves a conflicting replacement to the client.
 */
public final class WikiPages {
    private static final String SCHEMA = """
            CREATE TABLE pages (id uuid PRIMARY KEY, title text NOT NULL, content text NOT NULL, version int NOT NULL);
            CREATE TABLE revisions (id uuid PRIMARY KEY, page_id uuid NOT NULL REFERENCES pages, version int NOT NULL,
                content text NOT NULL, saved_at timestamptz NOT NULL DEFAULT now());
            """;
    private static final int MAX_ATTEMPTS = 5;

    private final Safeguards safeguards;
    private final SqlPool pool;

    private WikiPages(Safeguards safeguards) {
        this.safeguards = safeguards;
        this.pool = new SqlPool(safeguards);
    }

    public static Scenario scenario(Setup setup) {
        Safeguards safeguards = Safeguards.of(WikiPages.class, setup);
        return Scenario.processes(1, () -> new WikiPages(safeguards).start())
                .uses(SqlPool.server(SCHEMA))
                .requests("wiki-pages.http")
                .tolerates(Fault.CRASH, Fault.SERVICE);
    }

    private void start() throws IOException {
        new WebRoutes()
                .on("POST /pages", this::create)
                .on("PUT /pages/*", this::replace)
                .on("POST /pages/*/paragraphs", this::append)
                .on("GET /pages/*", request -> WebReply.json(200, load(request.uuid())))
                .on("GET /pages/*/revisions", this::history)
                .serve();
    }

    private WebReply create(WebRequest request) throws Exception {
        String insert = "INSERT INTO pages VALUES (?, ?, ?, 1) RETURNING *";
        return pool.transaction("create-transaction", sql -> {
            Columns page = sql.first(insert, UUID.randomUUID(), request.field("title"), request.field("content"));
            addRevision(sql, page);
            return WebReply.json(201, page);
        });
    }

    private WebReply replace(WebRequest request) throws Exception {
        UUID id = request.uuid();
        String content = request.field("content");
        String condition = safeguards.clause("replace-version", "AND version = " + request.positive("version"));
        return pool.transaction("replace-transaction", sql -> save(sql, id, content, condition))
                .map(page -> WebReply.json(200, page))
                .orElseThrow(() -> new RefusedRequest(409, "the page has changed"));
    }

    private WebReply append(WebRequest request) throws Exception {
        UUID id = request.uuid();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Columns page = load(id);
            String content = page.text("content") + "\n" + request.field("text");
            String condition = safeguards.clause("append-version", "AND version = " + page.number("version"));
            Optional<Columns> saved = pool.transaction("append-transaction", sql -> save(sql, id, content, condition));
            if (saved.isPresent()) {
                return WebReply.json(200, saved.get());
            }
        }
        throw new RefusedRequest(409, "the page keeps changing");
    }

    private static Optional<Columns> save(SqlSession sql, UUID id, String content, String condition)
            throws SQLException {
        String update = "UPDATE pages SET content = ?, version = version + 1 WHERE id = ?" + condition + " RETURNING *";
        List<Columns> saved = sql.query(update, content, id);
        if (saved.isEmpty()) {
            return Optional.empty();
        }
        addRevision(sql, saved.get(0));
        return Optional.of(saved.get(0));
    }

    private static void addRevision(SqlSession sql, Columns page) throws SQLException {
        sql.update("INSERT INTO revisions (id, page_id, version, content) VALUES (?, ?::uuid, ?, ?)",
                UUID.randomUUID(), page.text("id"), page.number("version"), page.text("content"));
    }

    private Columns load(UUID id) throws Exception {
        return pool.autoCommit(sql -> sql.first("SELECT * FROM pages WHERE id = ?", id));
    }

    private WebReply history(WebRequest request) throws Exception {
        String select = "SELECT version, content, saved_at FROM revisions WHERE page_id = ? ORDER BY version";
        return WebReply.json(200, pool.autoCommit(sql -> sql.query(select, request.uuid())));
    }
}
