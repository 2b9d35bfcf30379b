package dev.heddle.api.service;

import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.api.internal.ReadStates;
import dev.heddle.api.internal.SharedDatabases;
import dev.heddle.api.internal.SharedDatabases.SqlServer;
import dev.heddle.api.internal.SharedDatabases.SqlSession;
import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.log.Clause;
import java.lang.reflect.Field;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An embedded H2 that all nodes share, for an application that uses H2. H2 must be on the scenario's class path.
 *
 * <p>The application connects to {@link #url} with its usual pool. Each statement, each commit and each result is an
 * event. The fault {@code slow-service} delays such an event, and the fault {@code service} breaks the connection
 * instead. A crash rolls back the open transactions of its node.
 *
 * <p>Heddle usually replaces the persistence plugins of a process, but runs the real plugin if its settings have this
 * URL.
 */
public final class H2Database implements Service<Map<String, List<List<Object>>>> {

    private static final String PREFIX = "jdbc:h2:mem:";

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
     * Returns a database that is new in each execution. It accepts any user and password.
     *
     * @param url the application's URL, which begins with {@code jdbc:h2:mem:}
     * @param schema the statements that create the tables, separated by semicolons; may be empty. {@code RUNSCRIPT FROM
     *     'classpath:schema.sql'} stands for the statements of a file.
     * @throws IllegalArgumentException if the URL begins otherwise
     */
    public static H2Database at(String url, String schema) {
        if (!url.startsWith(PREFIX)) {
            throw new IllegalArgumentException("the URL of an H2Database must begin with " + PREFIX + ", but is '" + url
                    + (url.contains(":postgres")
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
            EmbeddedServer server = new EmbeddedServer();
            ((SharedDatabases) context).share(server);
            seedRandomNumbers();
            // H2 keeps a database in memory for as long as a connection to it is open.
            connection = server.open(url);
            schemaVersion = null;
            try (Statement statement = connection.createStatement()) {
                statement.execute(schema);
            }
        } catch (ReflectiveOperationException e) {
            throw HookError.wrong(
                    "the scenario", "uses H2, which is not on the class path; add com.h2database:h2:2.3.232");
        } catch (SQLException | NoSuchAlgorithmException e) {
            throw HookError.threw("the schema of " + url, e);
        }
    }

    /** Returns the part of a URL that identifies the database. */
    private static String address(String url) {
        return url.split(";", 2)[0];
    }

    /** The source of all connections. It uses the scenario's H2, even if a process has its own. */
    private final class EmbeddedServer implements SqlServer {
        private final Driver driver;

        EmbeddedServer() throws ReflectiveOperationException {
            driver = (Driver) load("org.h2.Driver").getConstructor().newInstance();
        }

        @Override
        public boolean serves(String requested) {
            return address(requested).equals(address(url));
        }

        @Override
        public SqlSession connect(String requested) throws SQLException {
            Connection opened = open(requested);
            Object id = rows(opened, "SELECT SESSION_ID()").get(0).get(0);
            // Closing the connection would need a lock that a crashed thread may still hold.
            return new SqlSession(opened, () -> rows("SELECT ABORT_SESSION(" + id + ")"));
        }

        Connection open(String requested) throws SQLException {
            Map<String, String> settings = new LinkedHashMap<>();
            Stream.of((url + ';' + requested).split("(?<!\\\\);")).map(setting -> setting.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .forEach(pair -> settings.put(pair[0].toUpperCase(Locale.ROOT), pair[1]));
            settings.keySet().removeAll(List.of("USER", "PASSWORD"));
            // This URL differs from the one that is served, so the driver is not redirected again.
            StringBuilder own = new StringBuilder(PREFIX + address(url).replaceAll("\\W", "_"));
            settings.forEach((key, value) -> own.append(';').append(key).append('=').append(value));
            return driver.connect(own.toString(), new Properties());
        }
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, true, Thread.currentThread().getContextClassLoader());
    }

    /** Gives H2 the same random numbers in each execution. It would otherwise start a thread to find a seed. */
    private static void seedRandomNumbers() throws ReflectiveOperationException, NoSuchAlgorithmException {
        SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
        random.setSeed(1);
        for (Field field : load("org.h2.util.MathUtils").getDeclaredFields()) {
            if (field.getType() == SecureRandom.class) {
                field.setAccessible(true);
                field.set(null, random);
            }
        }
    }

    /** Returns the committed rows of each table, by its name in lower case. */
    @Override
    public Map<String, List<List<Object>>> state() {
        Map<String, List<List<Object>>> tables = new TreeMap<>();
        for (List<Object> table : tableNames()) {
            tables.put(table.get(0).toString().toLowerCase(Locale.ROOT), rows("SELECT * FROM \"" + table.get(0) + '"'));
        }
        return tables;
    }

    /** Returns the names of the tables. That query is slow, so it runs only if the schema has changed. */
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
     * Returns the committed rows that a query selects, for a property. Takes no virtual time.
     *
     * @param query SQL in the syntax of H2; the search ends if it fails
     * @return one list of column values for each row
     */
    public List<List<Object>> rows(String query) {
        if (connection == null) {
            throw HookError.wrong(toString(), "is not a part of the scenario; add it with Scenario.uses");
        }
        return ReadStates.queried(Clause.of("the result of %s", query), rows(connection, query));
    }

    private static List<List<Object>> rows(Connection connection, String query) {
        try (Statement statement = connection.createStatement(); ResultSet result = statement.executeQuery(query)) {
            List<List<Object>> rows = new ArrayList<>();
            int columns = result.getMetaData().getColumnCount();
            while (result.next()) {
                List<Object> row = new ArrayList<>();
                for (int column = 1; column <= columns; column++) {
                    row.add(result.getObject(column));
                }
                rows.add(row);
            }
            return rows;
        } catch (SQLException e) {
            throw HookError.threw("the query '" + query + "'", e);
        }
    }

    @Override
    public String toString() {
        return "database";
    }
}
