package dev.heddle.harness.invariant;

import dev.heddle.harness.support.text.StableText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of all nodes between two steps, as invariants see it. */
public interface Cluster {
    /** Returns the number of nodes, including those that are down. */
    int size();

    /** Returns the name of a node, such as {@code n1}. Indexes start at 0. */
    String name(int node);

    /** Returns the state of a node, or null if the node is down or the scenario defines no view. */
    @Nullable
    NodeView view(int node);

    /**
     * Returns the number of stored changes, such as the events of a persistent actor, that make up a node's state. It
     * is -1 if the node stores nothing, or has not stored its latest change yet.
     */
    default long revision(int node) {
        return -1;
    }

    /** Returns the client commands and replies so far, in order. The list only grows during an execution. */
    List<ClientEvent> clients();

    /**
     * Returns true if every node was started before any client sent a command. Otherwise messages to a node that had
     * not started yet may have been lost without a fault.
     */
    default boolean startedBeforeCommands() {
        return true;
    }

    /** Renders a value from the target as text that is the same in every run. */
    default String text(Object value) {
        return StableText.of(value);
    }

    /** Returns true if a node is running, has joined its cluster if it has one, and is not shutting down. */
    default boolean isReady(int node) {
        return true;
    }

    /** Returns the number of times that a node has started. */
    default int incarnation(int node) {
        return 1;
    }

    /** Returns false for a server, a client's machine, and a node that has yet to be added. */
    default boolean isOfApplication(int node) {
        return true;
    }

    /** Returns true if a node is running, and no fault other than a cut link still affects it. */
    default boolean isHealthy(int node) {
        return true;
    }

    /** Returns true if a node has been in contact with another, directly or through a service. */
    default boolean hasContacts(int node) {
        return true;
    }

    /** Returns what the adapter of a Raft has reported so far, in order. The list only grows during an execution. */
    default List<RaftReport> raftReports() {
        return List.of();
    }

    /** Returns the latest few hundred errors that the application's nodes have logged, in order. */
    default List<LoggedError> loggedErrors() {
        return List.of();
    }

    /** Returns true if messages from one node reach the other. */
    boolean connected(int from, int to);

    /** Returns the simulated time, in nanoseconds since 1970-01-01T00:00:00Z. */
    long nowNanos();

    /** Returns true if messages take time, so that some may be in flight at any moment. */
    default boolean simulated() {
        return false;
    }

    /** Returns true if no fault has happened in the execution, and no command was sent to a node that was down. */
    boolean faultFree();

    /** Returns true if a fault hit a node, link or message that a client's operation passed through or waited for. */
    default boolean excusesMissingReply(int operation) {
        return false;
    }

    /** Returns true during a recovery phase. */
    default boolean isInRecoveryPhase() {
        return false;
    }

    /** Returns the time of the last fault, like {@link #nowNanos}, or 0. Pauses and delays count in full. */
    default long lastFaultNanos() {
        return 0;
    }

    /** Returns the nanoseconds of the longest pause or delay by a fault, counted from a simulated time. */
    default long stalledNanosSince(long nanos) {
        return 0;
    }

    /** Returns false if the last step ran no application actor, task or thread. */
    default boolean ranApplication() {
        return true;
    }

    /** Returns true if an actor has sent a change to its journal or store in this execution. */
    default boolean hasPersisted() {
        return false;
    }

    /** Returns the unhandled exception thrown on a node in the last step, or null. */
    @Nullable
    Failure failure();

    /** Returns the messages that were dropped in the last step, for a reason other than a fault. */
    default List<LostMessage> lostMessages() {
        return List.of();
    }

    /** Returns the message that was delivered in the last step and had changed since it was sent, or null. */
    default @Nullable ChangedMessage changedMessage() {
        return null;
    }

    /** Returns the deadlock that formed in the last step, or null. */
    default @Nullable Deadlock deadlock() {
        return null;
    }

    /**
     * Returns true if an actor is waiting in the middle of a handler, so that its state may be partially updated.
     *
     * @param state the actor or its state, as the node's view shows it
     */
    default boolean isInHandler(int node, Object state) {
        return false;
    }

    /** Returns the data race that occurred in the last step, or null. */
    default @Nullable DataRace race() {
        return null;
    }

    /** Returns the actors, threads, timers, connections and queued messages that commands have left behind. */
    default List<Leftover> leftovers() {
        return List.of();
    }

    /** Returns the states of a node's actors that its {@linkplain #view view} does not show. */
    default List<Object> otherActors(int node) {
        return List.of();
    }

    /** Records a remark for the search summary. */
    default void remark(Remark remark) {}

    /** Reports behavior that a correct program might show. The execution goes on; see {@code Port.question}. */
    default void question(Violation violation) {}
}
