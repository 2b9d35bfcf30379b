package dev.heddle.api.internal;

import dev.heddle.api.ServiceContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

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
    record SqlSession(Connection connection, SqlDialect dialect, TransactionRules rules, Runnable abort) {}

    /**
     * The rules of the expected database that the embedded database lacks.
     *
     * @param timeout the age of a transaction at which its session is ended, or zero for no limit
     * @param abortsOnFailure true if a transaction can only be rolled back after a statement has failed
     */
    record TransactionRules(Duration timeout, boolean abortsOnFailure) {}

    /** The language in which an application talks to the embedded database. */
    interface SqlDialect {

        /** The comment on a translated statement that must run again if another transaction has inserted its key. */
        String UPSERT_MARK = " /* ON CONFLICT */";

        /** Returns the name of the database that the application expects, unless it expects H2. */
        Optional<String> product();

        /**
         * Returns statements with the same meaning for H2. Leaves unknown syntax unchanged. Calls of {@code
         * transaction_timestamp()} and {@code statement_timestamp()} become the variables {@code transaction_start} and
         * {@code statement_start}, which the caller must set.
         */
        String translate(String sql);
    }
}
