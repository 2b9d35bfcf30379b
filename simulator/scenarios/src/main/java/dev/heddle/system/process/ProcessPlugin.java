package dev.heddle.system.process;

import dev.heddle.system.journal.StoredObject;
import dev.heddle.system.property.ProcessView;
import java.util.Optional;

/** The part of a plug-in that lives in one process. The defaults describe a process without a plug-in. */
public interface ProcessPlugin {
    /** Returns true once the application has started the library. */
    default boolean isActive() {
        return false;
    }

    /** Returns true if the application has started the library, and some of it has not terminated. */
    default boolean isRunning() {
        return false;
    }

    /** Called when the start-up code has returned, with its result or null. */
    default void started(Object result) {}

    /** Returns false if the process belongs to a group, but is not currently a full member. */
    default boolean hasJoined() {
        return true;
    }

    /** Returns true if the process is or was a full member of a group. */
    default boolean wasMember() {
        return false;
    }

    /** Returns true while the process is leaving its group, so that failures are expected and lead to a restart. */
    default boolean isLeaving() {
        return false;
    }

    /** Returns true if the process's group has expelled it, or has not admitted it in the configured time. */
    default boolean wasExpelled() {
        return false;
    }

    /** Returns true if the application's own code has shut the library down, and not its group or a signal. */
    default boolean wasStoppedByApplication() {
        return false;
    }

    /**
     * Returns true if the library has terminated, and the process with it.
     *
     * @param idle true if the process was asked to terminate, or has no threads left that keep a JVM alive
     */
    default boolean hasEnded(boolean idle) {
        return false;
    }

    /** Starts the work of the library's shutdown hooks. Returns false if it has none. */
    default boolean shutDown() {
        return false;
    }

    /** Called after the process has ended. */
    default void crashed() {}

    /** Returns true if the start-up code has named an actor that receives all commands. */
    default boolean hasEntry() {
        return false;
    }

    /** Returns true if the library listens on a port, which is then not the application's HTTP server. */
    default boolean usesPort(int port) {
        return false;
    }

    /** Passes a command to an actor. Returns false if that actor does not exist yet. */
    default boolean deliver(ArrivedCommand command, ArrivedCommand.DeliveryTime time) {
        return false;
    }

    /** Deserializes a stored object. Returns empty if the process has no serializer for it. */
    default Optional<Object> deserialize(StoredObject.Serialized stored) {
        return Optional.empty();
    }

    default ProcessView view() {
        return ProcessView.EMPTY;
    }

    /** Returns true if the actor with this state is blocked in the middle of a handler. */
    default boolean isInHandler(Object state) {
        return false;
    }
}
