package dev.heddle.system.container;

/**
 * A server that runs in place of a Docker image. An implementation has a constructor without parameters, and is listed
 * in {@link KnownImage}.
 */
public interface ContainerImage {
    /**
     * Starts the server in the process of a container, and waits until the server accepts clients. Is called on the
     * application's thread that starts the container.
     *
     * @throws Exception if the real container would not start either
     */
    void start(SimulatedContainer container) throws Exception;
}
