package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.NodeView;
import java.util.Set;

/**
 * The state of one Raft server as plain values (the paper's Figure 2, "State"), read between two deliveries.
 *
 * <p>A view may be reused for as long as the server is up, which saves an allocation per step: every method returns the
 * current value.
 */
public interface RaftView extends NodeView {
    /** The names of the {@linkplain #fields fields} whose changes explain violations, if the view has them. */
    String TERM = "term";
    String LEADER = "leader";
    String LOG = "log";

    /** Returns the latest term the server has seen; never negative. */
    long term();

    /** Returns the candidate that received the server's vote in this term, or null. */
    String votedFor();

    /** Returns true if the server believes it is the elected leader of {@link #term()}. */
    boolean leader();

    /** Returns the highest index the server knows to be committed, or 0. */
    long commitIndex();

    /**
     * Returns the highest index that was applied to the state machine, or 0.
     *
     * <p>The entries up to this index that the log holds must be those that were applied. If the state machine
     * survives a crash but the log may lose its tail, return the highest index applied since the crash.
     */
    long lastApplied();

    /** Returns the log. Return the same instance as long as the log has not changed, which makes checking fast. */
    RaftLog log();

    /**
     * Returns an object that identifies the server's volatile state, such as the actor. A supervisor restart creates a
     * new object, just as crash recovery does.
     */
    Object incarnation();

    /**
     * Returns the names of the voting servers in the server's current configuration (§6), or of both configurations
     * during a transition. The set must be immutable. Returns null if all nodes are always members.
     */
    default Set<String> members() {
        return null;
    }

    /**
     * Returns true if the configuration is in transition, so that decisions need a majority of both memberships (§6).
     */
    default boolean inTransition() {
        return false;
    }

    /**
     * Returns the contents of the state machine after {@link #lastApplied()}, or a hash of them, compared by {@code
     * equals}. Returns null if they are not exposed, for example because the state machine survives a crash and holds
     * more than {@link #lastApplied()} indicates.
     */
    default Object stateMachine() {
        return null;
    }
}
