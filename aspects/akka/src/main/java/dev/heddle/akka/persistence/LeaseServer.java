package dev.heddle.akka.persistence;

import akka.coordination.lease.LeaseTimeoutException;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.error.InjectedException;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.system.journal.Leases;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The simulated server of all leases, as one owner sees it. */
final class LeaseServer {
    /** The name by which a fault slows the server down. */
    static final String PEER = "lease";

    private static final Remark USED = Remark.ofUsed(Replacement.LEASE);

    private final DatabaseCalls database;
    private final SimulatedBreaker breaker;

    LeaseServer(DatabaseCalls database, long requestTimeoutNanos) {
        this.database = database;
        breaker = SimulatedBreaker.neverOpen(requestTimeoutNanos);
    }

    Leases leases() {
        return database.database().leases();
    }

    /** Sends a request, and later passes on either the result of its work or its failure. */
    <T> void call(String text, Supplier<T> work, Consumer<T> succeeds, Consumer<Throwable> fails) {
        database.uses(USED);
        database.request(new DatabaseRequest(PEER, text, () -> {
            T result = work.get();
            return () -> succeeds.accept(result);
        }, cause -> fails.accept(asLeaseFailure(cause, text))), breaker);
    }

    private static Throwable asLeaseFailure(Throwable cause, String request) {
        if (!(cause instanceof TimeoutException)) {
            return cause;
        }
        // Only a fault makes the server slow, so this is no more the application's failure than a lost call is.
        return new LeaseTimeoutException("timed out trying to " + request).initCause(InjectedException.ofLostCall());
    }

    /** Records that the running node has lost a lease, before the owner's callback runs. */
    static void recordLoss(DatabaseCalls database, String name, Object callback) {
        StepNotes.note(Note.Kind.LOSS, () -> Clause.of("loses the lease %s", name));
        // Akka stops a shard or a singleton, with its requests. The application must answer for its own callback.
        if (callback.getClass().getName().startsWith("akka.cluster.")) {
            database.ownerMustStop();
        }
    }
}
