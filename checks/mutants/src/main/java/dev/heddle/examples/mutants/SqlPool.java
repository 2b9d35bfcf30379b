package dev.heddle.examples.mutants;

import dev.heddle.api.postgres.Postgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A pool of connections to PostgreSQL. A connection is closed if its work fails, which also rolls it back. */
final class SqlPool {
    interface Work<T> {
        T run(SqlSession sql) throws Exception;
    }

    private static final String URL = "jdbc:postgresql://db:5432/app";

    private final Queue<Connection> idle = new ConcurrentLinkedQueue<>();
    private final Safeguards safeguards;

    SqlPool(Safeguards safeguards) {
        this.safeguards = safeguards;
    }

    /** Returns the server to which all pools connect. */
    static Postgres server(String schema) {
        return Postgres.at(URL).user("app", "secret").sql(schema);
    }

    <T> T autoCommit(Work<T> work) throws Exception {
        return run(work, true);
    }

    <T> T transaction(String site, Work<T> work) throws Exception {
        return run(work, !safeguards.keeps(site));
    }

    private <T> T run(Work<T> work, boolean autoCommit) throws Exception {
        Connection connection = borrow();
        try {
            connection.setAutoCommit(autoCommit);
            T result = work.run(new SqlSession(connection));
            if (!autoCommit) {
                connection.commit();
            }
            idle.add(connection);
            return result;
        } catch (Exception e) {
            connection.close();
            throw e;
        }
    }

    private Connection borrow() throws SQLException {
        Connection connection = idle.poll();
        if (connection != null) {
            return connection;
        }
        Properties settings = new Properties();
        settings.setProperty("user", "app");
        settings.setProperty("password", "secret");
        settings.setProperty("sslmode", "disable");
        settings.setProperty("socketTimeout", "30");
        // Releases the locks of a node that has lost power.
        settings.setProperty("options", "-c idle_in_transaction_session_timeout=15s");
        return DriverManager.getConnection(URL, settings);
    }
}
