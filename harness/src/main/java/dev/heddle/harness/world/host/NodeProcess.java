package dev.heddle.harness.world.host;

/** A node that supports graceful shutdown. An adapter registers it as the node's handle. */
public interface NodeProcess {
    /** Asks the process to shut down, like {@code SIGTERM}. Does not wait for the shutdown. */
    void shutDown();

    /** Returns true if the process would pass a readiness probe, so that a rolling upgrade can continue. */
    default boolean isServing() {
        return true;
    }

    /** Returns true if the process was asked to shut down, is exiting, or has been downed by its cluster. */
    default boolean isEnding() {
        return false;
    }
}
