package dev.heddle.akka.actor;

import akka.pattern.CircuitBreakerOpenException;
import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.SqlErrors;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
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

    private StoreOutages() {}

    /** Returns true if a typed actor threw an exception because of its journal or store. */
    static boolean isFromStore(Throwable thrown) {
        return TYPED_WRAPPERS.contains(thrown.getClass().getSimpleName());
    }

    /**
     * Returns true if a fault can explain the failure of a journal or store. Records a remark if an application bug
     * could explain it too. Call it only if a fault has affected the node.
     */
    static boolean isOutage(Throwable failure, Consumer<Remark> remarks) {
        if (isUnavailable(failure)) {
            return true;
        } else if (SqlErrors.hasState(failure, DUPLICATE_KEY::equals)) {
            // A write may commit after it has timed out and its actor has recovered.
            remarks.accept(new Remark(Remark.Topic.SOUGHT,
                    "a duplicate key in a journal or store (attributed to an injected fault, but two writers could"
                            + " also cause it)"));
            return true;
        } else if (SqlErrors.meansFull(failure) || SqlErrors.hasState(failure, DEADLOCK::equals)) {
            remarks.accept(new Remark(Remark.Topic.SOUGHT,
                    "a deadlock or connection limit error in a journal or store (attributed to an injected fault)"));
            return true;
        } else if (SqlErrors.hasState(failure, Objects::isNull)) {
            // A connection pool reports no SQLSTATE if it has closed the connection.
            remarks.accept(new Remark(Remark.Topic.SOUGHT,
                    "an SQLException without an SQLSTATE in a journal or store (attributed to an injected fault)"));
            return true;
        }
        return false;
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
