package dev.heddle.api;

import java.util.List;

/** One operation in a {@link KeyHistory}, with its result so far. Its positions count all requests and replies. */
public interface Invocation {
    /** The position of the success of an operation that has not succeeded. */
    int NEVER = Integer.MAX_VALUE;

    Operation operation();

    OperationType.Role role();

    /** Returns the name of the node or of the client's machine that performs the operation. */
    String node();

    /** Returns the result, which is unknown until there is a reply. */
    Result result();

    boolean hasReply();

    /** Returns true if the network has duplicated the request. It may take effect twice, or despite a refusal. */
    boolean isDuplicated();

    int beganAt();

    int succeededAt();

    /** Returns true if one incarnation of a node has performed both in one {@linkplain Result#inSession session}. */
    boolean sharesSessionWith(Invocation other);

    /** Returns true if the process that got the request still runs, and has not been told to end. */
    boolean isProcessRunning();

    default boolean hasSucceeded() {
        return succeededAt() != NEVER;
    }

    /** Returns true if the operation has certainly had no effect. */
    default boolean hasFailed() {
        return result().outcome() == Result.Outcome.FAILED && !isDuplicated();
    }

    default boolean isRead() {
        return role() == OperationType.Role.READ;
    }

    default boolean isWrite() {
        return role() == OperationType.Role.WRITE;
    }

    default List<Integer> values() {
        return result().values();
    }

    /** Returns true if this operation had succeeded before the other began. */
    default boolean precedes(Invocation other) {
        return succeededAt() < other.beganAt();
    }
}
