package dev.heddle.examples.mutants;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A borrowed connection, which runs statements with parameters. */
record SqlSession(Connection connection) {
    /** A row of a result, with its columns in order. */
    record Columns(Map<String, Object> values) {
        long number(String column) {
            return ((Number) values.get(column)).longValue();
        }

        String text(String column) {
            return String.valueOf(values.get(column));
        }
    }

    /** Returns the number of changed rows. */
    int update(String statement, Object... parameters) throws SQLException {
        try (PreparedStatement prepared = prepare(statement, parameters)) {
            return prepared.executeUpdate();
        }
    }

    List<Columns> query(String statement, Object... parameters) throws SQLException {
        try (PreparedStatement prepared = prepare(statement, parameters);
                ResultSet result = prepared.executeQuery()) {
            List<Columns> rows = new ArrayList<>();
            while (result.next()) {
                Map<String, Object> values = new LinkedHashMap<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    values.put(result.getMetaData().getColumnLabel(column), result.getObject(column));
                }
                rows.add(new Columns(values));
            }
            return rows;
        }
    }

    /** Returns the first row, or refuses the request with 404. */
    Columns first(String statement, Object... parameters) throws SQLException {
        List<Columns> rows = query(statement, parameters);
        if (rows.isEmpty()) {
            throw new RefusedRequest(404, "not found");
        }
        return rows.get(0);
    }

    private PreparedStatement prepare(String statement, Object... parameters) throws SQLException {
        PreparedStatement prepared = connection.prepareStatement(statement);
        for (int i = 0; i < parameters.length; i++) {
            prepared.setObject(i + 1, parameters[i]);
        }
        return prepared;
    }
}
