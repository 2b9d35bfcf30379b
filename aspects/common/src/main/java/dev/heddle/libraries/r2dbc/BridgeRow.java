package dev.heddle.libraries.r2dbc;

import io.r2dbc.spi.ColumnMetadata;
import io.r2dbc.spi.Row;
import io.r2dbc.spi.RowMetadata;
import java.lang.invoke.MethodType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.NoSuchElementException;

/** A row of an R2DBC result. H2 converts its values to the requested types. */
record BridgeRow(ResultSet table, int number) implements Row, RowMetadata {

    @Override
    @SuppressWarnings("unchecked")
    public <T> T get(int index, Class<T> type) {
        try {
            table.absolute(number);
            Object value = type == Object.class
                    ? table.getObject(index + 1)
                    : table.getObject(index + 1, MethodType.methodType(type).wrap().returnType());
            if (type == Object.class && value != null
                    && !(value instanceof Number || value instanceof String || value instanceof Boolean)) {
                // JDBC and R2DBC have different default types.
                throw BridgeErrors.unsupported("Row.get without a class for a " + value.getClass().getTypeName());
            }
            return (T) value;
        } catch (SQLFeatureNotSupportedException e) {
            throw BridgeErrors.unsupported("a column of the type " + type.getTypeName());
        } catch (SQLException e) {
            throw BridgeErrors.translated(e);
        }
    }

    @Override
    public <T> T get(String name, Class<T> type) {
        try {
            return get(table.findColumn(name) - 1, type);
        } catch (SQLException e) {
            throw new NoSuchElementException("cannot read the column '" + name + "'", e);
        }
    }

    @Override
    public RowMetadata getMetadata() {
        return this;
    }

    @Override
    public ColumnMetadata getColumnMetadata(int index) {
        throw BridgeErrors.unsupported("RowMetadata");
    }

    @Override
    public ColumnMetadata getColumnMetadata(String name) {
        throw BridgeErrors.unsupported("RowMetadata");
    }

    @Override
    public List<ColumnMetadata> getColumnMetadatas() {
        throw BridgeErrors.unsupported("RowMetadata");
    }
}
