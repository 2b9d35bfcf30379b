package dev.heddle.system.service;

import dev.heddle.api.ServiceContext;
import dev.heddle.api.internal.reflection.Internals;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.Statement;
import java.util.concurrent.CompletionException;

/**
 * A proxy that makes a connection to an embedded database, or one of its statements, behave like one over a network.
 * The calling thread waits while each command and its answer are on their way, and either can be lost.
 */
final class RemoteJdbc implements InvocationHandler {

    /** The SQLSTATE of a broken connection. */
    private static final String CONNECTION_FAILURE = "08006";

    private final Session session;
    private final Object real;
    /** The text of a prepared statement, or an empty text. */
    private final String sql;

    private record Session(Connection connection, ServiceContext network) {

        /** Closes the connection, which rolls its transaction back. */
        void end() {
            try {
                connection.close();
            } catch (SQLException e) {
                throw new IllegalStateException("cannot close a connection to the simulated database", e);
            }
        }
    }

    private RemoteJdbc(Session session, Object real, String sql) {
        this.session = session;
        this.real = real;
        this.sql = sql;
    }

    static Connection of(Connection real, ServiceContext network) {
        Session session = new Session(real, network);
        network.onCrash(session::end);
        return new RemoteJdbc(session, real, "").proxy(Connection.class);
    }

    private <T> T proxy(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(RemoteJdbc.class.getClassLoader(), new Class<?>[] {type}, this));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        String given = arguments != null && arguments[0] instanceof String text ? text : sql;
        if (name.equals("equals")) {
            return proxy == arguments[0];
        } else if (!name.startsWith("execute") && !name.equals("commit") && !name.equals("rollback")) {
            Object result = Internals.call(method, real, arguments);
            return result instanceof Statement && method.getReturnType().isInterface()
                    ? new RemoteJdbc(session, result, given).proxy(method.getReturnType())
                    : result;
        }
        String command = given.isEmpty() ? name : given.strip().replaceAll("\\s+", " ");
        await("sql " + command);
        Object result = Internals.call(method, real, arguments);
        await("result of " + command);
        return result;
    }

    private void await(String text) throws SQLException {
        try {
            session.network.transmit(text).toCompletableFuture().join();
        } catch (CompletionException lost) {
            session.end();
            throw new SQLNonTransientConnectionException(
                    "the connection to the database is broken", CONNECTION_FAILURE, lost.getCause());
        }
    }
}
