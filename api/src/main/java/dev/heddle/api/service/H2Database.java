package dev.heddle.api.service;

import dev.heddle.api.Service;
import dev.heddle.api.ServiceContext;
import dev.heddle.api.internal.SharedDatabases;
import dev.heddle.harness.failure.HookError;
import java.lang.reflect.Field;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An embedded H2 as the database that all nodes share. H2 must be on the class path.
 *
 * <p>The application connects to {@link #url} with its usual pool. Each statement, each commit and each result is an
 * event. The fault {@code slow-service} delays such an event, and the fault {@code service} breaks the connection
 * instead. A crash rolls back the open transactions of its node.
 */
public final class H2Database implements Service<Map<String, List<List<Object>>>> {

    private final String url;
    private final String schema;
    private @Nullable Connection connection;

    private H2Database(String url, String schema) {
        this.url = url;
        this.schema = schema;
    }

    /**
     * Returns a database that is new in each execution. Its user and its password are empty, unless the URL sets them.
     *
     * @param url a URL that begins with {@code jdbc:h2:mem:}
     * @param schema the statements that create the tables, separated by semicolons; may be empty
     * @throws IllegalArgumentException if the URL begins otherwise
     */
    public static H2Database at(String url, String schema) {
        if (!url.startsWith("jdbc:h2:mem:")) {
            throw new IllegalArgumentException("the URL of a simulated database must begin with jdbc:h2:mem:, but is '"
                    + url + "'; change the application's URL with Scenario.config");
        }
        return new H2Database(url, schema);
    }

    /** Returns the URL that the application has to connect to. */
    public String url() {
        return url;
    }

    @Override
    public void start(ServiceContext context) {
        ((SharedDatabases) context).shareDatabase();
        try {
            seedRandomNumbers();
            // H2 keeps a database in memory for as long as a connection to it is open.
            Driver driver = (Driver) load("org.h2.Driver").getConstructor().newInstance();
            connection = driver.connect(url, new Properties());
            try (Statement statement = connection.createStatement()) {
                statement.execute(schema);
            }
        } catch (ReflectiveOperationException e) {
            throw HookError.wrong("the scenario", "uses H2, which is not on the class path; add com.h2database:h2");
        } catch (SQLException | NoSuchAlgorithmException e) {
            throw HookError.threw("the schema of " + url, e);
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
        for (List<Object> table : rows("SELECT TABLE_NAME FROM INFORMATION_SCHEMA.TABLES"
                + " WHERE UPPER(TABLE_SCHEMA) = 'PUBLIC'")) {
            tables.put(table.get(0).toString().toLowerCase(Locale.ROOT), rows("SELECT * FROM \"" + table.get(0) + '"'));
        }
        return tables;
    }

    /**
     * Returns the committed rows that a query selects, for a property. Takes no virtual time.
     *
     * @return one list of column values for each row
     */
    public List<List<Object>> rows(String query) {
        if (connection == null) {
            throw HookError.wrong(toString(), "is not a part of the scenario; add it with Scenario.uses");
        }
        try (Statement statement = connection.createStatement(); ResultSet result = statement.executeQuery(query)) {
            List<List<Object>> rows = new ArrayList<>();
            while (result.next()) {
                List<Object> row = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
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
