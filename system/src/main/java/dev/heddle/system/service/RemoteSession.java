package dev.heddle.system.service;

import dev.heddle.api.ServiceContext;
import dev.heddle.api.internal.SharedDatabases.SqlSession;
import dev.heddle.harness.world.Port;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.concurrent.CompletionException;

/** The way from a node to its session in the database. It breaks if a message is lost, or a transaction is too old. */
final class RemoteSession {

    /** The SQLSTATE of a broken connection. */
    private static final String CONNECTION_FAILURE = "08006";
    private static final long NEVER = Long.MAX_VALUE;

    final SqlSession server;
    final Port port;
    private final ServiceContext network;
    /** The time at which the open transaction expires. */
    private long deadlineNanos = NEVER;
    /** The exception that has broken the connection, or null. */
    private SQLException failure;

    RemoteSession(SqlSession server, ServiceContext network, Port port) {
        this.server = server;
        this.network = network;
        this.port = port;
    }

    /** Waits until a command has reached the database. */
    void awaitCommand(String command) throws SQLException {
        await("sql " + command);
        if (port.nowNanos() > deadlineNanos) {
            throw broken("terminating connection due to transaction timeout", null);
        }
        if (deadlineNanos == NEVER && !server.transactionTimeout().isZero() && !server.connection().getAutoCommit()) {
            deadlineNanos = port.nowNanos() + server.transactionTimeout().toNanos();
        }
    }

    /** Waits until the result of a command has reached the node. */
    void awaitResult(String command) throws SQLException {
        await("result of " + command);
    }

    /** Returns the exception for a call that H2 has failed. On a broken connection, it names the original cause. */
    SQLException explained(SQLException thrown) {
        return failure == null || failure == thrown
                ? thrown
                : new SQLNonTransientConnectionException("the connection is closed", CONNECTION_FAILURE, failure);
    }

    void transactionEnded() {
        deadlineNanos = NEVER;
    }

    private void await(String text) throws SQLException {
        try {
            network.transmit(text).toCompletableFuture().join();
        } catch (CompletionException lost) {
            throw broken("the connection to the database is broken", lost.getCause());
        }
    }

    private SQLException broken(String message, Throwable cause) {
        server.abort().run();
        failure = new SQLNonTransientConnectionException(message, CONNECTION_FAILURE, cause);
        return failure;
    }
}
