package dev.heddle.akka.actor;

import akka.pattern.CircuitBreakerOpenException;
import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.SqlErrors;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * The failures that a real persistence plugin raises in response to faults. A correct application cannot avoid them.
 */
final class StoreOutages {
    private static final Set<String> TYPED_WRAPPERS = Set.of("JournalFailureException", "DurableStateStoreException");
    private static final Set<String> TIMEOUTS = Set.of("RecoveryTimedOut", "R2dbcTimeoutException");
    /** The SQLSTATEs for transaction conflicts and for lock, statement and session timeouts. */
    private static final Pattern OUTAGE_STATES = Pattern.compile("40001|HYT00|55P03|57014|25P0[34]|57P05");
    private static final String DUPLICATE_KEY = "23505";
    private static final String DEADLOCK = "40P01";

    /** The kinds of such failures, with the words of their questions. */
    enum Kind {
        /** The store is unreachable or slow. This is a question only once the fault's excuse has expired. */
        OUTAGE("late outage", "a connection that is never replaced, since the last fault is long over"),
        /** A write may commit after it has timed out and its actor has recovered. */
        DUPLICATE_KEY("duplicate key", "two writers with one persistence id"),
        DEADLOCK("deadlock", "transactions that lock rows in different orders");

        final String error;
        final String suspicion;

        Kind(String error, String suspicion) {
            this.error = error;
            this.suspicion = suspicion;
        }
    }

    private StoreOutages() {}

    /** Returns true if an exception, or one of its causes, is a typed actor's report of a failed journal or store. */
    static boolean isFromStore(Throwable thrown) {
        return CauseChain.anyMatch(thrown, cause -> TYPED_WRAPPERS.contains(cause.getClass().getSimpleName()));
    }

    /** Returns the kind of a failure of a journal or store, or nothing if no fault causes such failures. */
    static Optional<Kind> kindOf(Throwable failure) {
        if (isUnavailable(failure) || SqlErrors.meansFull(failure)) {
            return Optional.of(Kind.OUTAGE);
        }
        if (SqlErrors.hasState(failure, DUPLICATE_KEY::equals)) {
            return Optional.of(Kind.DUPLICATE_KEY);
        }
        if (SqlErrors.hasState(failure, DEADLOCK::equals)) {
            return Optional.of(Kind.DEADLOCK);
        }
        // A connection pool reports no SQLSTATE if it has closed the connection.
        return SqlErrors.hasState(failure, Objects::isNull) ? Optional.of(Kind.OUTAGE) : Optional.empty();
    }

    private static boolean isUnavailable(Throwable failure) {
        return CauseChain.anyMatch(failure, cause -> cause instanceof TimeoutException
                || cause instanceof CircuitBreakerOpenException
                || TIMEOUTS.contains(cause.getClass().getSimpleName())
                || cause instanceof SQLTransientConnectionException)
                || SqlErrors.meansUnavailable(failure)
                || SqlErrors.hasState(failure, state -> state != null && OUTAGE_STATES.matcher(state).matches());
    }
}
