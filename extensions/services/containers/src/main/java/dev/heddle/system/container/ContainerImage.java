package dev.heddle.system.container;

/**
 * A server that runs in place of a Docker image. An implementation has a no-argument constructor and is listed
 * in {@link KnownImage}.
 */
public interface ContainerImage {
    /**
     * Starts the server in a container's process, and waits until the server accepts clients. Called on the application
     * thread that starts the container.
     *
     * @throws Exception if the real container would not start either
     */
    void start(SimulatedContainer container) throws Exception;
}
