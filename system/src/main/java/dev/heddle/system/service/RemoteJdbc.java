package dev.heddle.system.service;

import dev.heddle.api.internal.reflection.Internals;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.log.Note;
import dev.heddle.harness.log.StepNotes;
import dev.heddle.harness.schedule.Excerpt;
import dev.heddle.jvm.Carrier;
import dev.heddle.system.service.SqlText.Effect;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A proxy that makes a connection to an embedded database, or one of its statements, behave like one over a network.
 * The calling thread waits while each command and its answer are on their way, and either can be lost.
 */
final class RemoteJdbc implements InvocationHandler {

    /** H2's codes for unknown syntax, types, features and functions, and for its own rules on unique indexes. */
    private static final Set<Integer> UNSUPPORTED =
            Set.of(42000, 42001, 50004, 50100, 7001, 90022, 90057, 90085, 90087);
    /** H2's codes for a missing table, column, sequence or schema. */
    private static final Set<Integer> MISSING = Set.of(42102, 42103, 42104, 42122, 90036, 90079);
    private static final Set<String> UPDATE_METHODS =
            Set.of("executeUpdate", "executeLargeUpdate", "addBatch", "getGeneratedKeys");
    private static final String REMEDY = "the scenario's database is H2: use SQL that H2 also knows,"
            + " or put this code behind an interface and use Scenario.standIn";

    private final RemoteSession session;
    private final Object real;
    /** The proxy that has created this statement, or null if this is a connection. */
    private final Object connection;
    /** The application's text of a prepared statement, or an empty text. */
    private final String prepared;
    /** The texts and integers among the parameters that were set since the last execution; only for stories. */
    private final List<String> values = new ArrayList<>();

    private RemoteJdbc(RemoteSession session, Object real, Object connection, String prepared) {
        this.session = session;
        this.real = real;
        this.connection = connection;
        this.prepared = prepared;
    }

    static Connection of(RemoteSession session) {
        return new RemoteJdbc(session, session.server.connection(), null, "").proxy(Connection.class);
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
        } else if (name.equals("unwrap")) {
            requireStandard((Class<?>) arguments[0]);
        } else if (name.equals("setObject") && arguments[1] != null) {
            requireStandard(arguments[1].getClass());
        } else if (name.equals("setAutoCommit") && (Boolean) arguments[0] && session.isInTransaction()) {
            ((Connection) proxy).commit();
        } else if (name.endsWith("Savepoint")) {
            return session.perform(Effect.SAVEPOINT, () -> Internals.call(method, real, arguments));
        } else if (name.equals("close") && connection == null) {
            session.transactionEnded();
        }
        if (StepNotes.current() != null && !prepared.isEmpty() && name.startsWith("set") && arguments.length > 1
                && !name.equals("setNull")) {
            remember(arguments[1]);
        }
        boolean travels = name.startsWith("execute") || name.equals("commit") || name.equals("rollback");
        boolean takesSql = travels || name.startsWith("prepare") || name.equals("addBatch");
        String sql = prepared;
        if (takesSql && arguments != null && arguments[0] instanceof String given) {
            sql = given;
            arguments[0] = session.server.dialect().translate(given);
        }
        requireTranslatable(name, sql);
        if (travels) {
            return exchange(method, arguments, sql.isEmpty() ? name : sql);
        }
        Object result = takesSql ? prepare(method, arguments, sql) : Internals.call(method, real, arguments);
        return result instanceof Statement && method.getReturnType().isInterface()
                ? new RemoteJdbc(session, result, proxy, sql).proxy(method.getReturnType())
                : result;
    }

    /** Refuses the calls for which the translation of a statement would behave differently. */
    private void requireTranslatable(String method, String sql) {
        if (UPDATE_METHODS.contains(method) && SqlText.returnsChanges(sql)) {
            throw Carrier.refusal("called " + method + " with RETURNING, which H2 supports only as a query", REMEDY);
        } else if (method.equals("addBatch") && prepared.isEmpty() && SqlText.readsClock(sql)) {
            throw Carrier.refusal("read the database's clock in a batch that is not prepared", REMEDY);
        }
    }

    private static void requireStandard(Class<?> type) {
        if (type.getName().startsWith("org.postgresql.")) {
            throw Carrier.refusal("used " + type.getName() + ", which H2 does not support", REMEDY);
        }
    }

    private Object exchange(Method method, Object[] arguments, String sql) throws Throwable {
        boolean namesSavepoint = connection == null && arguments != null;
        String shown = values.isEmpty() ? "" : " with (" + Excerpt.ofValue(String.join(", ", values)) + ")";
        values.clear();
        return session.exchange(sql, namesSavepoint ? Effect.BACK_TO_SAVEPOINT : SqlText.effect(sql), () -> {
            Object result = run(method, arguments, sql);
            note(sql, shown);
            return result;
        });
    }

    /** Tells stories of a statement that has run, so that they can lead from a query to the writes before it. */
    private static void note(String sql, String shownValues) {
        StepNotes notes = StepNotes.current();
        if (notes != null) {
            String summary = SqlText.summary(sql);
            notes.add(summary.startsWith("select") ? Note.Kind.READ : Note.Kind.ACTION,
                    "runs \"" + summary + '"' + shownValues,
                    summary.contains(" ") ? Note.TABLE + summary.replaceAll(".* ", "") : "");
        }
    }

    private void remember(Object parameter) {
        if (parameter instanceof String || parameter instanceof Integer || parameter instanceof Long) {
            values.add(parameter.toString());
        }
    }

    /** Prepares a statement. H2 reports some failures now that a remote database would report on execution. */
    private Object prepare(Method method, Object[] arguments, String sql) throws Throwable {
        return session.abortingOnFailure(() -> run(method, arguments, sql));
    }

    /** Passes a statement to H2. Ends the run if H2 cannot understand it, since the real database might. */
    private Object run(Method method, Object[] arguments, String sql) throws Throwable {
        try {
            return Internals.call(method, real, arguments);
        } catch (SQLException e) {
            boolean missing = MISSING.contains(e.getErrorCode());
            String reason = String.valueOf(e.getMessage()).split(" in SQL statement|; SQL statement", 2)[0];
            if (UNSUPPORTED.contains(e.getErrorCode()) || missing && reason.contains("\"pg_")) {
                throw Carrier.refusal("ran a statement that H2 does not support (" + reason + "): "
                        + sql.strip().replaceAll("\\s+", " "), REMEDY);
            } else if (missing) {
                // The real database would fail too, and migration tools rely on that. But the schema may be incomplete.
                session.port.remark(new Remark(Remark.Topic.SOUGHT,
                        "the database rejected '" + SqlText.summary(sql) + "': " + reason));
            }
            throw e;
        }
    }
}
