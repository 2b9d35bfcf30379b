package dev.heddle.containers;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.testcontainers.containers.JdbcDatabaseContainer;

/** Queries that return one value. */
final class Sql {
    private Sql() {}

    static String value(JdbcDatabaseContainer<?> container, String query) throws SQLException {
        return value(container.getJdbcUrl() + "&user=test&password=test", query);
    }

    static String value(String url, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                ResultSet rows = connection.createStatement().executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }
}
