package dev.heddle.akka.actor;

import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.jvm.process.SimulatedProcess;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The latest exceptions with which journals and stores have failed in one process. An actor may rethrow one, and then
 * only its identity tells it from the application's own timeouts.
 */
public final class StoreErrors {
    /** Enough for the failures that wait in mailboxes, even under load. */
    private static final int MAX_KEPT = 1_000;

    /** Not an identity set, which would assign hashes and so change the execution. */
    private final Deque<Throwable> latest = new ArrayDeque<>();

    private StoreErrors() {}

    public static StoreErrors of(SimulatedProcess process) {
        return process.singleton(StoreErrors.class.getName(), StoreErrors::new);
    }

    public void add(Throwable failure) {
        if (latest.size() == MAX_KEPT) {
            latest.removeLast();
        }
        latest.addFirst(failure);
    }

    /** Returns true if an exception, or one of its causes, is one of these. */
    boolean areBehind(Throwable thrown) {
        return CauseChain.anyMatch(thrown, cause -> latest.stream().anyMatch(known -> known == cause));
    }
}
