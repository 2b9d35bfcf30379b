package dev.heddle.api.internal;

import dev.heddle.api.ServiceContext;
import java.sql.Connection;
import java.sql.SQLException;

/** The part of a {@link ServiceContext} that an embedded database needs. */
public interface SharedDatabases {

    /** Lets all nodes share the database's static fields, and leads their JDBC connections to it. */
    void share(SqlServer server);

    /** An embedded database. It shows only the JDK's types, because a process may have a class loader of its own. */
    interface SqlServer {

        /** Returns true if a text is a JDBC URL of this database. */
        boolean serves(String url);

        /** Opens a session for a URL that this database serves. */
        SqlSession connect(String url) throws SQLException;
    }

    /**
     * The server's end of a connection.
     *
     * @param abort closes the connection and rolls its transaction back, even in the middle of a statement
     */
    record SqlSession(Connection connection, Runnable abort) {}
}
