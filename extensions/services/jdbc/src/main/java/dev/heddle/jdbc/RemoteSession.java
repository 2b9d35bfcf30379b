package dev.heddle.jdbc;

import dev.heddle.api.ServiceContext;
import dev.heddle.harness.schedule.event.TaskKind;
import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.system.service.ServiceCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** The connection from a node to its session in the embedded database. It breaks if a message is lost. */
final class RemoteSession {

    /** The SQLSTATE of a broken connection. */
    private static final String CONNECTION_FAILURE = "08006";

    /** The name of the database in a {@code slow-peer} event. */
    private static final String SERVICE = "h2";

    final Connection server;
    final StaleReads.Reader reader;
    /** Closes the connection and rolls its transaction back, even in the middle of a statement. */
    private final Runnable abort;
    private final ServiceCalls network;
    private final SqlPurposes purposes = new SqlPurposes();
    private Call call;
    private boolean inTransaction;
    /** The exception that broke the connection, or null. */
    private SQLException failure;

    RemoteSession(Connection server, Runnable abort, ServiceContext network, StaleReads.Reader reader) {
        this.reader = reader;
        this.server = server;
        this.abort = abort;
        this.network = (ServiceCalls) network;
    }

    /** Waits until a command has reached the database. */
    void send(String command) throws SQLException {
        purposes.inTransaction(!server.isClosed() && !server.getAutoCommit());
        await(TaskKind.SQL.label(command), Optional.of(SERVICE),
                step -> call = network.report(step, purposes.purposeOf(command)).requestedBy(step));
        inTransaction = !server.getAutoCommit() && !command.matches("commit|rollback");
    }

    /** Waits until the result of a command has reached the node. */
    void receive(String command) throws SQLException {
        await(TaskKind.SQL_RESULT.label(command), Optional.empty(), step -> call.answeredBy(step));
    }

    boolean isInTransaction() {
        return inTransaction;
    }

    /** Returns the exception for a call that failed in H2. On a broken connection, it names the original cause. */
    SQLException explained(SQLException thrown) {
        return failure == null || failure == thrown
                ? thrown
                : new SQLNonTransientConnectionException("the connection is closed", CONNECTION_FAILURE, failure);
    }

    private void await(String text, Optional<String> delayingPeer, Consumer<Pending> reporter) throws SQLException {
        try {
            network.transmit(text, delayingPeer, reporter).toCompletableFuture().join();
        } catch (CompletionException lost) {
            throw broken("the connection to the database is broken", lost.getCause());
        }
    }

    /** Ends the session, and returns the exception that its node receives. */
    SQLException broken(String message, Throwable cause) {
        inTransaction = false;
        abort.run();
        failure = new SQLNonTransientConnectionException(message, CONNECTION_FAILURE, cause);
        return failure;
    }
}
