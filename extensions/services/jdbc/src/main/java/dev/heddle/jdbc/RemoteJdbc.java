package dev.heddle.jdbc;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.system.reflection.Internals;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * A proxy that makes a connection to an embedded database, or one of its statements, behave like a remote one.
 * The calling thread waits while each command and its reply are in transit, and either can be lost.
 */
final class RemoteJdbc implements InvocationHandler {

    private final RemoteSession session;
    private final Object real;
    /** The proxy that created this statement, or null if this is a connection. */
    private final Object connection;
    /** The text of a prepared statement, or an empty string. */
    private final String prepared;
    /** The string and integer parameters that were set since the last execution; used only for explanations. */
    private final List<String> values = new ArrayList<>();

    private RemoteJdbc(RemoteSession session, Object real, Object connection, String prepared) {
        this.session = session;
        this.real = real;
        this.connection = connection;
        this.prepared = prepared;
    }

    static Connection of(RemoteSession session) {
        return new RemoteJdbc(session, session.server, null, "").proxy(Connection.class);
    }

    private <T> T proxy(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(RemoteJdbc.class.getClassLoader(), new Class<?>[] {type}, this));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        try {
            return forward(proxy, method, arguments);
        } catch (SQLException e) {
            throw session.explained(e);
        }
    }

    private Object forward(Object proxy, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (name.equals("equals")) {
            return proxy == arguments[0];
        } else if (name.equals("getConnection")) {
            return connection;
        } else if (name.equals("unwrap") && ((Class<?>) arguments[0]).isInstance(proxy)) {
            return proxy;
        } else if (name.equals("setAutoCommit") && (Boolean) arguments[0] && session.isInTransaction()) {
            ((Connection) proxy).commit();
        }
        if (StepNotes.current() != null && !prepared.isEmpty() && name.startsWith("set") && arguments.length > 1
                && !name.equals("setNull")) {
            remember(arguments[1]);
        }
        String sql = arguments != null && arguments[0] instanceof String given ? given : prepared;
        if (name.startsWith("execute") || name.equals("commit") || name.equals("rollback")) {
            return exchange(method, arguments, sql.isEmpty() ? name : sql);
        }
        Object result = Internals.call(method, real, arguments);
        return result instanceof Statement && method.getReturnType().isInterface()
                ? new RemoteJdbc(session, result, proxy, sql).proxy(method.getReturnType())
                : result;
    }

    private Object exchange(Method method, Object[] arguments, String sql) throws Throwable {
        String command = SqlText.summary(sql);
        StepNotes notes = StepNotes.current();
        Clause shown = notes == null ? Clause.NONE : shown(command, sql);
        values.clear();
        session.send(command);
        Object result;
        try {
            result = Internals.call(method, real, arguments);
        } catch (SQLException e) {
            session.reader.forgetTransaction();
            StepNotes.note(Note.Kind.SETBACK, () -> Clause.of(Clause.Type.EXCEPTION, "fails to run %s (%s)", shown,
                    Excerpt.ofValue(String.valueOf(e.getMessage()).split("[:;\n]", 2)[0])));
            throw e;
        }
        if (notes != null) {
            note(notes, sql, shown, result instanceof Number rows && rows.longValue() > 0);
        }
        session.receive(command);
        return result;
    }

    private Clause shown(String command, String sql) {
        // A definition may contain a password.
        boolean isDefinition = command.matches("(create|alter|set).*");
        return quoted(isDefinition ? command : sql);
    }

    private Clause quoted(String sql) {
        return Clause.of("\"%s\"%s", Excerpt.ofValue(sql.strip().replaceAll("\\s+", " ")),
                values.isEmpty() ? Clause.NONE : Clause.of(" with (%s)", Excerpt.ofValue(String.join(", ", values))));
    }

    /** Records an executed statement, so that explanations can link a query to earlier writes. */
    private void note(StepNotes notes, String sql, Clause shown, boolean changedRows) {
        String summary = SqlText.summary(sql);
        notes.add(summary.startsWith("select") ? Note.Kind.READ : Note.Kind.ACTION,
                Clause.of(Clause.Type.SQL_STATEMENT, "runs %s", shown),
                summary.contains(" ") ? Note.TABLE + summary.replaceAll(".* ", "") : "");
        session.reader.ran(sql, changedRows, shown, notes.site());
        if (summary.equals("rollback")) {
            session.reader.forgetTransaction();
        } else if (!session.isInTransaction()) {
            session.reader.committed();
        }
    }

    private void remember(Object parameter) {
        if (parameter instanceof String || parameter instanceof Integer || parameter instanceof Long) {
            values.add(parameter.toString());
        }
    }
}
