package dev.heddle.harness.invariant;

/**
 * An exception thrown by an actor's handler.
 *
 * @param node the index of the actor's node
 * @param actor the actor's name, such as {@code n1/worker}
 * @param cause the exception itself, or an {@link UnreadableException} if its methods fail
 */
public record Failure(int node, String actor, Throwable cause) {
    /** The id of the invariant that such an exception violates. */
    public static final String INVARIANT = "no-uncaught-exception";

    public Failure {
        cause = UnreadableException.unlessReadable(cause);
    }
}
