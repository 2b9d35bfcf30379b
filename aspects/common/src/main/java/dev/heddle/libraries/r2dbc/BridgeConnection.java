package dev.heddle.libraries.r2dbc;

import io.r2dbc.spi.Batch;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionMetadata;
import io.r2dbc.spi.IsolationLevel;
import io.r2dbc.spi.R2dbcRollbackException;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Statement;
import io.r2dbc.spi.TransactionDefinition;
import io.r2dbc.spi.ValidationDepth;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;

/** An R2DBC connection. Its own thread runs the commands in order, so that a caller never waits for the database. */
final class BridgeConnection implements Connection {
    private final java.sql.Connection jdbc;
    private final ThreadPoolExecutor commands =
            new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), work -> {
                Thread thread = new Thread(work, "r2dbc");
                thread.setDaemon(true);
                return thread;
            });
    private volatile boolean inTransaction;
    private boolean lastFailed;

    BridgeConnection(java.sql.Connection jdbc) {
        this.jdbc = jdbc;
    }

    /** Runs a command for each subscriber, even if the subscriber cancels. */
    private <T> Mono<T> submit(Callable<T> command) {
        return Mono.create(sink -> commands.execute(() -> {
            try {
                sink.success(command.call());
            } catch (Exception e) {
                sink.error(e instanceof SQLException failure ? BridgeErrors.translated(failure) : e);
            }
        }));
    }

    /** Runs a statement with parameters whose indexes begin at 0. */
    Mono<Result> execute(String sql, Map<Integer, Object> parameters) {
        return submit(() -> run(sql, parameters));
    }

    private Result run(String sql, Map<Integer, Object> parameters) throws SQLException {
        lastFailed = true;
        // The statement stays open, because the rows are read from its result set later.
        PreparedStatement statement =
                jdbc.prepareStatement(sql, ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_READ_ONLY);
        for (Map.Entry<Integer, Object> parameter : parameters.entrySet()) {
            statement.setObject(parameter.getKey() + 1, parameter.getValue());
        }
        statement.execute();
        lastFailed = false;
        return BridgeResult.of(statement);
    }

    /** Begins or ends a transaction, unless that has happened already. */
    private Mono<Void> control(String command) {
        return submit(() -> {
            boolean begins = command.equals("BEGIN");
            if (begins != inTransaction) {
                boolean aborted = lastFailed;
                inTransaction = false;
                run(command, Map.of());
                inTransaction = begins;
                if (aborted && command.equals("COMMIT")) {
                    throw new R2dbcRollbackException("the transaction was rolled back, because a statement has failed");
                }
            }
            return null;
        });
    }

    @Override
    public Publisher<Void> beginTransaction() {
        return control("BEGIN");
    }

    @Override
    public Publisher<Void> commitTransaction() {
        return control("COMMIT");
    }

    @Override
    public Publisher<Void> rollbackTransaction() {
        return control("ROLLBACK");
    }

    @Override
    public Publisher<Void> setAutoCommit(boolean autoCommit) {
        return autoCommit ? commitTransaction() : beginTransaction();
    }

    @Override
    public boolean isAutoCommit() {
        return !inTransaction;
    }

    @Override
    public Statement createStatement(String sql) {
        return new BridgeStatement(this, sql);
    }

    @Override
    public Publisher<Boolean> validate(ValidationDepth depth) {
        return depth == ValidationDepth.LOCAL
                ? Mono.fromCallable(() -> !jdbc.isClosed())
                : execute("SELECT 1", Map.of()).hasElement().onErrorReturn(false);
    }

    @Override
    public Publisher<Void> close() {
        return submit(() -> {
            commands.setKeepAliveTime(0, TimeUnit.SECONDS);
            jdbc.close();
            return null;
        });
    }

    @Override
    public IsolationLevel getTransactionIsolationLevel() {
        return IsolationLevel.READ_COMMITTED;
    }

    @Override
    public Publisher<Void> setTransactionIsolationLevel(IsolationLevel level) {
        throw BridgeErrors.unsupported("an isolation level");
    }

    @Override
    public Publisher<Void> beginTransaction(TransactionDefinition definition) {
        throw BridgeErrors.unsupported("a TransactionDefinition");
    }

    @Override
    public Publisher<Void> createSavepoint(String name) {
        throw BridgeErrors.unsupported("a savepoint");
    }

    @Override
    public Publisher<Void> releaseSavepoint(String name) {
        throw BridgeErrors.unsupported("a savepoint");
    }

    @Override
    public Publisher<Void> rollbackTransactionToSavepoint(String name) {
        throw BridgeErrors.unsupported("a savepoint");
    }

    @Override
    public Publisher<Void> setLockWaitTimeout(Duration timeout) {
        throw BridgeErrors.unsupported("a timeout for locks");
    }

    @Override
    public Publisher<Void> setStatementTimeout(Duration timeout) {
        throw BridgeErrors.unsupported("a timeout for statements");
    }

    @Override
    public Batch createBatch() {
        throw BridgeErrors.unsupported("Connection.createBatch");
    }

    @Override
    public ConnectionMetadata getMetadata() {
        throw BridgeErrors.unsupported("Connection.getMetadata");
    }
}
