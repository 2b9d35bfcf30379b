package dev.heddle.system.workload;

import dev.heddle.api.Invocation;
import dev.heddle.api.Operation;
import dev.heddle.api.OperationType;
import dev.heddle.api.Result;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;

/** One operation in a {@link WorkloadHistory}. Positions are those of the clients' events. */
final class RecordedInvocation implements Invocation {
    private static final Result NO_REPLY = Result.unknown("no reply");

    final ClientEvent command;
    final long beganNanos;
    final boolean isInRecovery;
    private final Operation operation;
    private final OperationType.Role role;
    private final Cluster cluster;
    private final String node;
    private final int beganAt;
    private final int firstIncarnation;
    private int lastIncarnation;
    private int succeededAt = NEVER;
    private Result result = NO_REPLY;
    private boolean isDuplicated;

    RecordedInvocation(
            ClientEvent command, Operation operation, OperationType.Role role, int beganAt, Cluster cluster) {
        this.command = command;
        this.operation = operation;
        this.role = role;
        this.beganAt = beganAt;
        this.cluster = cluster;
        node = cluster.name(command.node());
        firstIncarnation = cluster.incarnation(command.node());
        beganNanos = cluster.nowNanos();
        isInRecovery = cluster.isInRecoveryPhase();
    }

    void end(Result replied, int position) {
        result = replied;
        lastIncarnation = cluster.incarnation(command.node());
        succeededAt = replied.outcome() == Result.Outcome.OK ? position : NEVER;
    }

    void duplicate() {
        isDuplicated = true;
    }

    boolean isAction() {
        return !operation.member().isEmpty();
    }

    @Override
    public Operation operation() {
        return operation;
    }

    @Override
    public OperationType.Role role() {
        return role;
    }

    @Override
    public String node() {
        return node;
    }

    @Override
    public Result result() {
        return result;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An adapter may return an equal result.
    public boolean hasReply() {
        return result != NO_REPLY;
    }

    @Override
    public boolean isDuplicated() {
        return isDuplicated;
    }

    @Override
    public int beganAt() {
        return beganAt;
    }

    @Override
    public int succeededAt() {
        return succeededAt;
    }

    @Override
    public boolean isProcessRunning() {
        return cluster.incarnation(command.node()) == firstIncarnation && cluster.isReady(command.node());
    }

    @Override
    public boolean sharesSessionWith(Invocation other) {
        return other instanceof RecordedInvocation that && node.equals(that.node)
                && firstIncarnation == that.firstIncarnation && lastIncarnation == that.lastIncarnation
                && result.session() == that.result.session();
    }
}
