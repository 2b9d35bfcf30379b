package dev.heddle.system.service;

import dev.heddle.api.ServiceContext;
import dev.heddle.api.internal.SharedDatabases.SqlSession;
import dev.heddle.harness.world.Port;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.system.service.SqlText.Effect;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.time.Instant;
import java.util.concurrent.CompletionException;

/**
 * The connection from a node to its session in the database, and the state of that session's transaction. The
 * connection breaks if a message is lost, or a transaction is too old.
 */
final class RemoteSession {

    /** The SQLSTATE of a broken connection. */
    private static final String CONNECTION_FAILURE = "08006";
    private static final String IN_FAILED_TRANSACTION = "25P02";
    private static final String SERIALIZATION_FAILURE = "40001";

    /** A call of the embedded database. */
    interface SqlCall {
        Object run() throws Throwable;
    }

    final SqlSession server;
    final Port port;
    private final ServiceContext network;
    private final TransactionTimeouts timeouts;
    private final SerializableTransactions serializable;
    private boolean inTransaction;
    private Instant transactionStart;
    private boolean hasSavepoint;
    /** The exception that has aborted the open transaction, or null. */
    private SQLException abortCause;
    /** The exception that has broken the connection, or null. */
    private SQLException failure;

    RemoteSession(SqlSession server, ServiceContext network, TransactionTimeouts timeouts,
            SerializableTransactions serializable) {
        this.server = server;
        this.network = network;
        this.timeouts = timeouts;
        this.serializable = serializable;
        port = SimulatedProcess.current().jvm().port();
    }

    /** Sends a command to the database, runs it there, and waits until its result has reached the node. */
    Object exchange(String sql, Effect effect, SqlCall call) throws Throwable {
        String command = SqlText.summary(sql);
        await("sql " + command);
        Object result = perform(effect, () -> {
            if (inTransaction && server.dialect().product().isPresent()
                    && server.connection().getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE) {
                serializable.add(this, sql);
            }
            if (SqlText.readsClock(sql)) {
                setVariable("transaction_start", inTransaction ? transactionStart : now());
                setVariable("statement_start", now());
            }
            return SqlText.returnsChanges(sql) && server.connection().getAutoCommit() ? atomically(call) : call.run();
        });
        await("result of " + command);
        return result;
    }

    /** Returns the time of the database. H2 itself would read the clock of the calling node, which may be skewed. */
    private static Instant now() {
        return Instant.ofEpochSecond(0, SimulatedProcess.current().jvm().background().machine().wallNanos());
    }

    private void setVariable(String name, Instant time) throws SQLException {
        try (PreparedStatement statement = server.connection().prepareStatement("SET @" + name + " = ?")) {
            statement.setObject(1, time);
            statement.execute();
        }
    }

    /** Runs a query that writes in its own transaction. H2 would commit the changes of such a query if it failed. */
    private Object atomically(SqlCall call) throws Throwable {
        server.connection().setAutoCommit(false);
        try {
            return call.run();
        } catch (SQLException e) {
            server.connection().rollback();
            throw e;
        } finally {
            server.connection().setAutoCommit(true);
        }
    }

    /** Runs a command that has reached the database. */
    Object perform(Effect effect, SqlCall call) throws Throwable {
        timeouts.enforce();
        beginUnlessAutoCommit();
        if (effect == Effect.COMMIT || effect == Effect.ROLLBACK) {
            if (abortCause != null) {
                // PostgreSQL turns the commit of an aborted transaction into a rollback, without an error.
                server.connection().rollback();
            } else if (effect == Effect.COMMIT && !serializable.commit(this)) {
                server.connection().rollback();
                transactionEnded();
                throw new SQLException("could not serialize access due to read/write dependencies among transactions",
                        SERIALIZATION_FAILURE);
            }
            transactionEnded();
            return call.run();
        } else if (abortCause != null && effect != Effect.BACK_TO_SAVEPOINT) {
            throw new SQLException("current transaction is aborted, commands ignored until end of transaction block",
                    IN_FAILED_TRANSACTION, abortCause);
        }
        Object result = abortingOnFailure(call);
        abortCause = null;
        hasSavepoint |= effect == Effect.SAVEPOINT;
        // The command may have been BEGIN.
        beginUnlessAutoCommit();
        return result;
    }

    /** Runs or prepares a statement. Its failure aborts the transaction, if the expected database does so. */
    Object abortingOnFailure(SqlCall call) throws Throwable {
        try {
            return call.run();
        } catch (SQLException e) {
            if (server.rules().abortsOnFailure() && abortCause == null && !server.connection().isClosed()) {
                beginUnlessAutoCommit();
                abortCause = inTransaction ? e : null;
                if (inTransaction && !hasSavepoint) {
                    // The locks are released at once, before the application rolls back.
                    server.connection().rollback();
                }
            }
            throw e;
        }
    }

    boolean isInTransaction() {
        return inTransaction;
    }

    private void beginUnlessAutoCommit() throws SQLException {
        if (!inTransaction && !server.connection().getAutoCommit()) {
            inTransaction = true;
            transactionStart = now();
            timeouts.start(this, server.rules().timeout());
        }
    }

    /** Returns the exception for a call that H2 has failed. On a broken connection, it names the original cause. */
    SQLException explained(SQLException thrown) {
        return failure == null || failure == thrown
                ? thrown
                : new SQLNonTransientConnectionException("the connection is closed", CONNECTION_FAILURE, failure);
    }

    void transactionEnded() {
        inTransaction = false;
        hasSavepoint = false;
        abortCause = null;
        timeouts.cancel(this);
        serializable.forget(this);
    }

    private void await(String text) throws SQLException {
        try {
            network.transmit(text).toCompletableFuture().join();
        } catch (CompletionException lost) {
            throw broken("the connection to the database is broken", lost.getCause());
        }
    }

    /** Ends the session, and returns the exception that its node gets. */
    SQLException broken(String message, Throwable cause) {
        transactionEnded();
        server.abort().run();
        failure = new SQLNonTransientConnectionException(message, CONNECTION_FAILURE, cause);
        return failure;
    }
}
