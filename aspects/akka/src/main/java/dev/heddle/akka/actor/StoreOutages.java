package dev.heddle.akka.actor;

import akka.pattern.CircuitBreakerOpenException;
import dev.heddle.harness.invariant.CauseChain;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** The failures by which a real persistence plugin reacts to faults. A correct application cannot avoid them. */
final class StoreOutages {
    private static final Set<String> TYPED_WRAPPERS = Set.of("JournalFailureException", "DurableStateStoreException");
    /**
     * The SQLSTATEs of a broken connection, of a wait for a lock that has failed, and of a duplicate key. The last
     * occurs if a write commits after it has timed out and its actor has recovered.
     */
    private static final Pattern STATES = Pattern.compile("08...|40001|HYT00|23505");

    private StoreOutages() {}

    /** Returns true if a typed actor has thrown an exception because of its journal or store. */
    static boolean isFromStore(Throwable thrown) {
        return TYPED_WRAPPERS.contains(thrown.getClass().getSimpleName());
    }

    /** Returns true if a slow or unreachable database can explain the failure of a journal or store. */
    static boolean explain(Throwable failure) {
        return CauseChain.anyMatch(failure, cause -> cause instanceof TimeoutException
                || cause instanceof CircuitBreakerOpenException
                || cause.getClass().getSimpleName().equals("RecoveryTimedOut")
                || cause instanceof SQLException sql && isOutage(sql.getSQLState()));
    }

    /** @param state null if the exception comes from a pool, which has timed out or has closed the connection */
    private static boolean isOutage(String state) {
        return state == null || STATES.matcher(state).matches();
    }
}
