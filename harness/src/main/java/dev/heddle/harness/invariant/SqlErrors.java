package dev.heddle.harness.invariant;

import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The exceptions by which JDBC and R2DBC report errors of a database. */
public final class SqlErrors {
    /** The SQLSTATEs of a broken connection, and of a server that shuts down or starts. */
    private static final Pattern UNAVAILABLE = Pattern.compile("080..|57P0[1-3]");
    private static final String TOO_MANY_CONNECTIONS = "53300";

    private SqlErrors() {}

    /** Returns true if an exception, or one of its causes, says that the database cannot be reached. */
    public static boolean meansUnavailable(Throwable thrown) {
        return hasState(thrown, state -> state != null && UNAVAILABLE.matcher(state).matches());
    }

    /** Returns true if an exception, or one of its causes, says that the database has too many connections. */
    public static boolean meansFull(Throwable thrown) {
        return hasState(thrown, TOO_MANY_CONNECTIONS::equals);
    }

    /** Returns true if an exception or a cause comes from a driver, and its SQLSTATE, which may be null, matches. */
    public static boolean hasState(Throwable thrown, Predicate<String> test) {
        return CauseChain.anyMatch(thrown, cause -> {
            try {
                return test.test(cause instanceof SQLException sql
                        ? sql.getSQLState()
                        : Objects.toString(cause.getClass().getMethod("getSqlState").invoke(cause), null));
            } catch (ReflectiveOperationException | LinkageError notOfDriver) {
                return false;
            }
        });
    }
}
