package dev.heddle.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Short forms of JDBC calls. */
final class Jdbc {
    private Jdbc() {}

    static PreparedStatement prepare(Connection connection, String sql, Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    /** Runs a statement, and returns its rows as a string. */
    static String run(Connection connection, String sql, Object... values) throws SQLException {
        PreparedStatement statement = prepare(connection, sql, values);
        return statement.execute() ? rows(statement.getResultSet()).toString() : "";
    }

    static int first(ResultSet result) throws SQLException {
        return Integer.parseInt(rows(result).get(0).get(0));
    }

    static List<List<String>> rows(ResultSet result) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        while (result.next()) {
            List<String> row = new ArrayList<>();
            for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                row.add(String.valueOf(result.getObject(column)));
            }
            rows.add(row);
        }
        return rows;
    }

    /** Returns the first value of a result, or an empty string if it has no rows. */
    static String first(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.executeQuery(query).next() ? statement.getResultSet().getString(1) : "";
        }
    }
}
