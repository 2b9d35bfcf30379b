package dev.heddle.examples.orderservice;

import com.typesafe.config.Config;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.projection.jdbc.JdbcSession;

/** A transaction in the shop's database. */
record ShopTransaction(Connection connection) implements JdbcSession, AutoCloseable {

    static ShopTransaction begin(Config config) {
        try {
            Connection connection = DriverManager.getConnection(config.getString("database.url"),
                    config.getString("database.user"), config.getString("database.password"));
            connection.setAutoCommit(false);
            return new ShopTransaction(connection);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot connect to the database", e);
        }
    }

    @Override
    public <R> R withConnection(Function<Connection, R> work) throws Exception {
        return work.apply(connection);
    }

    @Override
    public void commit() throws SQLException {
        connection.commit();
    }

    @Override
    public void rollback() throws SQLException {
        connection.rollback();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
