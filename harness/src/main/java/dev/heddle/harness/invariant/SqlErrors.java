package dev.heddle.harness.invariant;

import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The exceptions that JDBC and R2DBC use to report database errors. */
public final class SqlErrors {
    /** The SQLSTATEs for a broken connection and for a server that is shutting down or starting up. */
    private static final Pattern UNAVAILABLE = Pattern.compile("080..|57P0[1-3]");
    private static final String TOO_MANY_CONNECTIONS = "53300";

    private SqlErrors() {}

    /** Returns true if an exception, or one of its causes, indicates that the database cannot be reached. */
    public static boolean meansUnavailable(Throwable thrown) {
        return hasState(thrown, state -> state != null && UNAVAILABLE.matcher(state).matches());
    }

    /** Returns true if an exception, or one of its causes, indicates that the database has too many connections. */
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
