package dev.heddle.system.workload;

import dev.heddle.api.Operation;
import dev.heddle.api.Result;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import java.util.List;

/** One operation in a {@link WorkloadHistory}, with its result so far. Positions are those of the clients' events. */
final class Invocation {
    /** The position of the end of an operation that may still take effect. */
    static final int NEVER = Integer.MAX_VALUE;
    private static final Result NO_REPLY = Result.unknown("no reply");

    final ClientEvent command;
    final Operation operation;
    final int beganAt;
    final long beganNanos;
    final boolean isInRecovery;
    /** The simulated time of the last reply. */
    long repliedNanos;
    /** The position of the reply, if the operation has succeeded. */
    int succeededAt = NEVER;
    Result result = NO_REPLY;
    /** True if the network has duplicated the command, so that it may take effect twice, or despite a refusal. */
    boolean isDuplicated;

    Invocation(ClientEvent command, Operation operation, int beganAt, Cluster cluster) {
        this.command = command;
        this.operation = operation;
        this.beganAt = beganAt;
        beganNanos = cluster.nowNanos();
        isInRecovery = cluster.isInRecoveryPhase();
    }

    boolean hasReply() {
        return result != NO_REPLY;
    }

    boolean hasSucceeded() {
        return succeededAt != NEVER;
    }

    boolean hasFailed() {
        return result.outcome() == Result.Outcome.FAILED && !isDuplicated;
    }

    boolean isWrite() {
        return operation.value() > 0;
    }

    /** Returns true for a read or a dequeue. */
    boolean isRead() {
        return !isWrite() && operation.member().isEmpty();
    }

    List<Integer> values() {
        return result.values();
    }

    /** Returns true if this operation had succeeded before the other began. */
    boolean precedes(Invocation other) {
        return succeededAt < other.beganAt;
    }
}
