package dev.heddle.harness.world;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The actor system under test. Each coordinator has one.
 *
 * <p>Only one thread runs at a time; see {@code ExecutionThreads}.
 */
public interface TargetSystem extends AutoCloseable {
    /** Starts a node. {@link Node#incarnation} is 1 for a boot and higher for a recovery. */
    void start(Node node);

    /** Aborts a node's waiting or preempted code. The node is already marked as down. */
    default void abandon(Node node) {}

    /** Returns true if the system has done all its work, even though timers may still be armed. */
    default boolean isFinished() {
        return false;
    }

    /** Returns the handlers that wait without a timeout. */
    default List<BlockedJob> blockedJobs() {
        return List.of();
    }

    /** Returns true while code is preempted, so that the state of its node may be partially updated. */
    default boolean isPreempted() {
        return false;
    }

    /** Returns the deadlock that causes a hang, or else the hang itself. Called by the watchdog's thread. */
    default UncontrolledBehavior diagnose(UncontrolledBehavior hang) {
        return hang;
    }

    /**
     * Lets a thread of an aborted execution go on, if it is blocked on a monitor that a suspended thread holds. Called
     * by the watchdog's thread, which it must not block.
     */
    default void unblock(Thread blocked) {}

    /** Returns a violation that has just occurred, with its cause if that is a known behavior of the platform. */
    default Violation attribute(Violation violation) {
        return violation;
    }

    /** Returns the known defect whose lasting effect excuses a violation that has just occurred. */
    default Optional<KnownDefect> excuse(Violation violation) {
        return Optional.empty();
    }

    /** Runs the engine's code, which may call the scenario's functions and read the application's objects. */
    default void observe(Runnable engine) {
        engine.run();
    }

    /** Stops a node and all its actors. The node is already marked as down. */
    void stop(Node node);

    /** Returns true if clients send this command to a node. */
    default boolean accepts(Node node, String command) {
        return true;
    }

    /** Returns true if a command for this node runs a client's code, whose calls are operations of their own. */
    default boolean startsSessions(Node node) {
        return node.isClient();
    }

    /**
     * Returns the message for a client's command.
     *
     * @param text a command of the target's workload
     * @param operation the operation's number, for its replies ({@code Response.operation})
     */
    Message command(Endpoint client, Node node, String text, int operation);

    /**
     * Returns the name of a command's operation, which stays the same across retries, or null if each command is a new
     * operation.
     */
    default @Nullable String operation(String text) {
        return null;
    }

    /** Returns the object of the given type that an extension has attached to this system, if there is one. */
    default <T> Optional<T> attachment(Class<T> type) {
        return Optional.empty();
    }

    /** Returns the state of a node that is up, or null if the scenario defines no view. */
    @Nullable
    NodeView view(Node node);

    /** Returns the states of the actors that the view of a running node does not show. */
    default List<Object> otherActors(Node node) {
        return List.of();
    }

    /**
     * Returns true if an actor waits in the middle of a handler.
     *
     * @param state the actor or its state, as the node's view shows it
     */
    default boolean isInHandler(Node node, Object state) {
        return false;
    }

    /** Returns the number of stored changes in a node's state, or -1 if it is unknown; see {@code Cluster.revision}. */
    default long revision(Node node) {
        return -1;
    }

    /** Returns the text of a value in a node's state, which is the same in every run. */
    default String text(Object value) {
        return StableText.of(value);
    }

    /** Returns true if the top-level actor of a node that is up has stopped. */
    default boolean terminated(Node node) {
        return false;
    }

    /** Returns the names of the nodes that the platform has put in charge, the most important one first. */
    default List<String> leaders() {
        return List.of();
    }

    /** Returns true if the {@link #leaders} are the application's own word, and cheap to ask for. */
    default boolean namesLeader() {
        return false;
    }

    /** Returns the system's stability since the last call. */
    default Stability stability() {
        return Stability.UNKNOWN;
    }

    /** Called at the end of an execution, while its nodes still run, so that the system can add its remarks. */
    default void executionEnded() {}

    /** Resets the system for a new execution, after every node has been stopped. */
    void reset();

    @Override
    void close();

    /** Returns false while commands and faults must wait, because the system's servers are still starting. */
    default boolean hasStarted() {
        return true;
    }
}
