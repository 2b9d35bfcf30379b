package dev.heddle.jdbc;

import dev.heddle.api.ServiceContext;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.system.service.DatabaseAtUrl;
import dev.heddle.system.service.ServiceCalls;
import java.lang.reflect.Field;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The embedded H2 database for one execution. All connections use the scenario's H2, even if a process has its own. */
public final class H2Server implements DatabaseAtUrl {
    public static final String PREFIX = "jdbc:h2:mem:";
    private static final long RETRY_NANOS = 100_000_000;

    /** Heddle's own connection. H2 keeps a database in memory for as long as a connection to it is open. */
    public final Connection admin;
    private final SimulatedJvm jvm = SimulatedProcess.current().jvm();
    private final String url;
    private final ServiceCalls calls;
    private final Driver driver;
    private final StaleReads staleReads = new StaleReads();

    /**
     * Starts an empty database. All nodes then share H2's static fields, and their connections are redirected to this
     * database.
     */
    public H2Server(String url, ServiceContext context) throws ReflectiveOperationException, SQLException {
        this.url = url;
        calls = (ServiceCalls) context;
        driver = (Driver) load("org.h2.Driver").getConstructor().newInstance();
        requireSupported(driver.getMajorVersion(), driver.getMinorVersion());
        calls.register(this);
        jvm.shareDatabase();
        seedRandomNumbers();
        admin = open(url);
    }

    /** Rejects H2 1.x, which cannot end the session of a crashed node, and describes its tables differently. */
    static void requireSupported(int major, int minor) {
        if (major < 2) {
            throw HookError.wrong("the scenario", "uses H2Database, which does not support H2 " + major + "." + minor
                    + "; use com.h2database:h2:2.6.260, with ;MODE=LEGACY in the URL for old SQL");
        }
    }

    private static Optional<H2Server> at(String url) {
        return ServiceCalls.registered(H2Server.class).filter(one -> one.isAt(url)).findFirst();
    }

    @Override
    public boolean isAt(String other) {
        return address(url).equals(address(other));
    }

    /** Returns true if a string is the JDBC URL of a database in the caller's scenario. */
    public static boolean hasDatabase(String url) {
        return url != null && at(url).isPresent();
    }

    /** Connects the caller to a database for which {@link #hasDatabase} is true. */
    public static Connection connect(String url) throws SQLException {
        H2Server server = at(url).orElseThrow();
        Connection opened = server.open(url);
        Object id = rows(opened, "SELECT SESSION_ID()").get(0).get(0);
        if (SimulatedThread.currentOwner() == null) {
            return opened;
        }
        // Closing the connection would need a lock that a crashed thread may still hold.
        RemoteSession remote = new RemoteSession(opened, () -> rows(server.admin, "SELECT ABORT_SESSION(" + id + ")"),
                server.calls, server.staleReads.open("another connection", server.jvm.port().log().notes()));
        // The session ends in the background process, because an observer could not wake the threads waiting for the
        // session's locks.
        server.calls.onCrash(
                () -> server.jvm.background().run(null, () -> remote.broken("the node crashed", null)));
        return RemoteJdbc.of(remote);
    }

    /** Returns the URL of one of H2's data sources. */
    public static String urlOf(Object source) throws SQLException {
        try {
            return (String) source.getClass().getMethod("getURL").invoke(source);
        } catch (ReflectiveOperationException e) {
            throw new SQLException("cannot read the URL of " + source, e);
        }
    }

    /** Pauses a statement before it retries writing a key that another transaction has not committed. */
    public static void awaitOtherTransaction() {
        if (SimulatedThread.currentOwner() != null && sharesDatabase()) {
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    /** Returns true if the caller's scenario has an embedded database. */
    public static boolean sharesDatabase() {
        return ServiceCalls.registered(H2Server.class).findAny().isPresent();
    }

    /** Returns the time from a clock that is never skewed by faults. */
    public static Instant databaseTime() {
        return Instant.ofEpochSecond(0, SimulatedProcess.current().jvm().background().machine().wallNanos());
    }

    private Connection open(String requested) throws SQLException {
        Map<String, String> settings = new LinkedHashMap<>();
        Stream.of((url + ';' + requested).split("(?<!\\\\);")).map(setting -> setting.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> settings.put(pair[0].toUpperCase(Locale.ROOT), pair[1]));
        settings.keySet().removeAll(List.of("USER", "PASSWORD"));
        // This URL differs from the application's URL, so the driver is not redirected again.
        StringBuilder own = new StringBuilder(PREFIX + address(url).replaceAll("\\W", "_"));
        settings.forEach((key, value) -> own.append(';').append(key).append('=').append(value));
        return driver.connect(own.toString(), new Properties());
    }

    /** Returns the part of a URL that identifies the database. */
    private static String address(String url) {
        return url.split(";", 2)[0];
    }

    private static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, true, Thread.currentThread().getContextClassLoader());
    }

    /** Gives H2 a generator that follows the execution's seed. It would otherwise start a thread to find a seed. */
    private static void seedRandomNumbers() throws ReflectiveOperationException {
        SecureRandom random = new SecureRandom();
        for (Field field : load("org.h2.util.MathUtils").getDeclaredFields()) {
            if (field.getType() == SecureRandom.class) {
                field.setAccessible(true);
                field.set(null, random);
            }
        }
    }

    /** Returns the rows that a query selects. A failed query ends the search. */
    public static List<List<Object>> rows(Connection connection, String query) {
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
}
