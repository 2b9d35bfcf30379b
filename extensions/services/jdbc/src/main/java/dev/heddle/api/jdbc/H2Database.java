package dev.heddle.api.jdbc;

import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.extensions.trials.data.OutcomeSources;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jdbc.H2Contents;
import dev.heddle.jdbc.H2Server;
import dev.heddle.system.property.ReadStates;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An embedded H2 database that all nodes share, for an application that uses H2. H2 must be on the scenario's
 * classpath.
 *
 * <p>The application connects to {@link #url} with its usual pool. Each statement, each commit and each result is an
 * event. The {@code slow-service} fault delays such an event, and the {@code service} fault breaks the connection
 * instead. A crash rolls back the node's open transactions.
 *
 * <p>Heddle usually replaces a process's persistence plugins, but runs the real plugin if its settings contain this
 * URL.
 */
public final class H2Database implements Service.Embedded<Map<String, List<List<Object>>>> {
    private final String url;
    private final String schema;
    private @Nullable Connection connection;
    private @Nullable Object schemaVersion;
    private List<List<Object>> tableNames = List.of();

    private H2Database(String url, String schema) {
        this.url = url;
        this.schema = schema;
    }

    /**
     * Returns a database that is recreated for each execution. It accepts any user and password.
     *
     * @param url the application's URL, which begins with {@code jdbc:h2:mem:}
     * @param schema the statements that create the tables, separated by semicolons; may be empty. {@code RUNSCRIPT FROM
     *     'classpath:schema.sql'} runs the statements in a file.
     * @throws IllegalArgumentException if the URL has a different prefix
     */
    public static H2Database at(String url, String schema) {
        if (!url.startsWith(H2Server.PREFIX)) {
            throw new IllegalArgumentException("the URL of an H2Database must begin with " + H2Server.PREFIX
                    + ", but is '" + url + (url.contains(":postgres")
                            ? "'; use Postgres.at from heddle-postgres"
                            : "'; change the application's URL with Scenario.config"));
        }
        return new H2Database(url, schema);
    }

    /** Returns the URL that the application has to connect to. */
    public String url() {
        return url;
    }

    @Override
    public void start(ServiceContext context) {
        try {
            connection = new H2Server(url, context).admin;
            OutcomeSources.add(context, new H2Contents(connection));
            schemaVersion = null;
            try (Statement statement = connection.createStatement()) {
                statement.execute(schema);
            }
        } catch (ReflectiveOperationException e) {
            throw HookError.wrong(
                    "the scenario", "uses H2, which is not on the classpath; add com.h2database:h2:2.6.260");
        } catch (SQLException e) {
            throw HookError.threw("the schema of " + url, e);
        }
    }

    /** Returns the committed rows of each table, keyed by lowercase table name. */
    @Override
    public Map<String, List<List<Object>>> state() {
        Map<String, List<List<Object>>> tables = new TreeMap<>();
        for (List<Object> table : tableNames()) {
            tables.put(table.get(0).toString().toLowerCase(Locale.ROOT), rows("SELECT * FROM \"" + table.get(0) + '"'));
        }
        return tables;
    }

    /** Returns the table names. The query is slow, so it runs only if the schema has changed. */
    private List<List<Object>> tableNames() {
        Object version = connection;
        try {
            for (String getter : List.of("getSession", "getDatabase", "getModificationMetaId")) {
                version = version == null ? null : version.getClass().getMethod(getter).invoke(version);
            }
        } catch (ReflectiveOperationException otherRelease) {
            version = null;
        }
        if (version == null || !version.equals(schemaVersion)) {
            schemaVersion = version;
            tableNames = rows("SELECT TABLE_NAME FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_SCHEMA = CURRENT_SCHEMA");
        }
        return tableNames;
    }

    /**
     * Returns the committed rows that a query selects, for a property. Takes no simulated time.
     *
     * @param query SQL in H2 syntax; the search ends if it fails
     * @return one list of column values for each row
     */
    public List<List<Object>> rows(String query) {
        if (connection == null) {
            throw HookError.wrong(toString(), "is not part of the scenario; add it with Scenario.uses");
        }
        return ReadStates.queried(Clause.of("the result of %s", query), H2Server.rows(connection, query));
    }

    @Override
    public String toString() {
        return "database";
    }
}
