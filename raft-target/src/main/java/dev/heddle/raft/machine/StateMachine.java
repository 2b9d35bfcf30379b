package dev.heddle.raft.machine;

/**
 * The deterministic state machine that the cluster replicates. It receives each committed command once, in order
 * (§2), and can save and restore its state (§7).
 */
public interface StateMachine {

    /** Applies the command committed at this index and returns its result. Indexes only increase. */
    String apply(long index, String command);

    /** Answers a query without changing the state. */
    String query(String query);

    /** Returns the whole state as a string. Equal states produce equal strings. */
    String snapshot();

    /** Replaces the whole state with one returned by {@link #snapshot()}. */
    void restore(String data);
}
