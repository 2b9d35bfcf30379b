package dev.heddle.harness.invariant;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The invariants for which a system is its own specification: its serial runs without faults are the reference. They
 * are judged after an execution, so their monitors do nothing.
 */
public enum SelfCheck implements Invariant {
    /** Overlapping requests have the outcome of a serial order. */
    ISOLATION,
    /** A request that fails takes effect completely, or not at all. */
    ATOMICITY,
    /** The effects of acknowledged requests can be read after a crash. */
    SURVIVES_RESTART,
    /** A GET, and the second of two equal PUTs, change nothing that is read. */
    IDEMPOTENCE,
    /** The kind of an actor's reply in a serial run does not depend on the timing. */
    SAME_REPLY,
    NO_SERVER_ERROR,
    NO_RECURRING_EXCEPTION,
    /** After faults, a system under load serves as many requests in time as before. */
    RECOVERS_UNDER_LOAD;

    /** The checks that need a list of requests. */
    public static final List<SelfCheck> OF_OUTCOMES = List.of(ISOLATION, ATOMICITY, SURVIVES_RESTART, IDEMPOTENCE);

    /** The checks for every scenario with processes. */
    public static final List<SelfCheck> OF_HEALTH = List.of(NO_SERVER_ERROR, NO_RECURRING_EXCEPTION);

    /** Returns true if an invariant's id is that of a self-check. */
    public static boolean isId(String id) {
        return Stream.of(values()).anyMatch(check -> check.id().equals(id));
    }

    @Override
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public EventMonitor newMonitor() {
        return (cluster, acted) -> null;
    }

    @Override
    public boolean builtIn() {
        return true;
    }

    @Override
    public String needs() {
        return "";
    }
}
