package dev.heddle.api.postgres;

import dev.heddle.api.Experimental;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.extensions.trials.data.OutcomeSources;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.service.ServiceProcess;
import dev.heddle.postgres.DatabaseSetup;
import dev.heddle.postgres.PostgresServer;
import dev.heddle.postgres.PostgresUrl;
import dev.heddle.system.property.ReadStates;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A real PostgreSQL server on its own node. Requires a process-based scenario, and PostgreSQL 15 or newer on this
 * machine.
 *
 * <pre>{@code
 * var database = Postgres.at("jdbc:postgresql://db:5432/shop").user("shop", "secret").script("schema.sql");
 * return Scenario.processes(2, () -> Shop.main(new String[0]))
 *         .uses(database)
 *         .always("in-stock", s -> database.rows("SELECT * FROM stock WHERE count < 0").isEmpty());
 * }</pre>
 *
 * <p>Each execution starts with the data that the scripts created. Configuration methods return this object.
 * Query methods are for properties: they see committed rows, take no simulated time, and have no effect
 * on the server. A property is not checked while the server is down, or while a table that it reads is missing or
 * locked against readers.
 */
@Experimental
public final class Postgres implements Service<Map<String, List<List<Object>>>> {
    private static final String TABLES = "SELECT format('%I.%I', nspname, relname), nspname, relname FROM pg_class"
            + " JOIN pg_namespace n ON n.oid = relnamespace WHERE relkind IN ('r', 'p') AND NOT relispartition"
            + " AND nspname !~ '^(pg_|information_schema$)'";

    private final PostgresUrl url;
    private DatabaseSetup setup;
    private PostgresServer server;

    private Postgres(PostgresUrl url) {
        this.url = url;
        setup = url.setup();
    }

    /**
     * Returns a server with an empty database. Unless the URL or {@link #user} names a user, any name and password is
     * accepted as a superuser.
     *
     * @param url the application's URL, which begins with {@code jdbc:postgresql:}, {@code r2dbc:postgresql:} or {@code
     *     postgresql:}. The host may be {@code localhost}.
     * @throws IllegalArgumentException if the URL has an unsupported format or multiple hosts
     */
    public static Postgres at(String url) {
        return new Postgres(PostgresUrl.parse(url));
    }

    /** Sets the owner of the database, who is a superuser. Clients then need a valid password. */
    public Postgres user(String name, String password) {
        setup = setup.withOwner(new DatabaseSetup.Credentials(name, password));
        return this;
    }

    /**
     * Adds statements that {@code psql} runs as the owner before the first execution. A failure ends the search, and so
     * does an attempt to start a program or to open a file.
     */
    public Postgres sql(String statements) {
        setup = setup.withScript(statements);
        return this;
    }

    /**
     * Adds the statements from a UTF-8 file, such as the output of {@code pg_dump}; see {@link #sql}.
     *
     * @param name a resource on the classpath, or else a file
     * @throws IllegalArgumentException if neither exists
     */
    public Postgres script(String name) {
        return sql(DatabaseSetup.readScript(name, Thread.currentThread().getContextClassLoader()));
    }

    /**
     * Sets an entry in {@code postgresql.conf}: {@code setting("idle_in_transaction_session_timeout", "10s")}.
     *
     * @throws IllegalArgumentException if Heddle requires a different value, as for {@code listen_addresses}
     */
    public Postgres setting(String name, String value) {
        if (DatabaseSetup.isFixed(name)) {
            throw new IllegalArgumentException("Heddle must control the PostgreSQL setting " + name + "; remove it");
        }
        setup = setup.withSetting(name, value);
        return this;
    }

    @Override
    public List<ProcessSpec> servers() {
        return List.of(Service.node(url.host(), url.port(), () -> {
            server.boot(ServiceProcess.current(url.port()));
            Runtime.getRuntime().addShutdownHook(new Thread(server::shutDown, "shutdown"));
            ServiceProcess.serveForever();
        }));
    }

    @Override
    public void start(ServiceContext context) {
        server = new PostgresServer(setup);
        OutcomeSources.add(context, server);
    }

    /**
     * Returns the {@link #rows} of each table, by table name. The name includes the schema, unless it is the public
     * schema.
     */
    @Override
    public Map<String, List<List<Object>>> state() {
        Map<String, List<List<Object>>> tables = new TreeMap<>();
        for (List<Object> table : running().reader().storedRows(setup.database(), TABLES)) {
            tables.put((table.get(1).equals("public") ? "" : table.get(1) + ".") + table.get(2),
                    running().reader().storedRows(setup.database(), "TABLE " + table.get(0)));
        }
        return tables;
    }

    /**
     * Returns the rows that a query selects, each as a list of its columns. An invalid query, or one that writes, ends
     * the search.
     *
     * <p>A value is null, a {@code Boolean}, an {@code Integer} (also for {@code smallint}), a {@code Long}, a {@code
     * Float}, a {@code Double}, a {@code BigDecimal}, a {@code UUID}, a {@code LocalDate}, a {@code LocalTime}, a
     * {@code LocalDateTime}, an {@code OffsetDateTime} in UTC, a {@code byte[]}, or a {@code List} for an array of
     * these. Any other value is a {@code String} in PostgreSQL's notation.
     */
    public List<List<Object>> rows(String query) {
        return rowsIn(setup.database(), query);
    }

    /** Returns the {@link #rows} of a query in another database that a script created on this server. */
    public List<List<Object>> rowsIn(String database, String query) {
        return ReadStates.queried(Clause.of("the result of %s", query), running().reader().rows(database, query));
    }

    private PostgresServer running() {
        if (server == null) {
            throw HookError.wrong("PostgreSQL",
                    "is read outside of a property, or is not part of the scenario; add it"
                            + " with Scenario.uses");
        }
        return server;
    }

    @Override
    public String toString() {
        return "database";
    }
}
