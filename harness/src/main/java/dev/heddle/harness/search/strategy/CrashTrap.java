package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.CrashPoint;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.LogUniform;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.disk.DiskPoint;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A crash that waits for a node's k-th write, rename, sync or send. Schedules do not know it: it tries a
 * {@link CrashPoint} in each of the node's steps, and only the one that hits is recorded.
 */
final class CrashTrap {
    /** A recovery changes a few files, and exchanges a few messages with each peer. */
    private static final LogUniform WRITES = new LogUniform(1, 30);
    private static final LogUniform RENAMES = new LogUniform(1, 5);
    private static final LogUniform SYNCS = new LogUniform(1, 12);
    private static final LogUniform SENDS = new LogUniform(1, 40);
    /** The position of a write within its step. A step that writes more than once is rare, and makes a snapshot. */
    private static final LogUniform WRITES_OF_SNAPSHOT = new LogUniform(2, 30);

    /** The longest wait. The node's steps cannot be preempted meanwhile. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The kinds of operation that a trap counts. */
    enum Count {
        WRITE, RENAME, SYNC, SEND, WRITE_IN_STEP
    }

    private final World world;
    private final Node node;
    private final int incarnation;
    private final Count count;
    private final boolean losesPower;
    private final long target;
    private final long endNanos;
    private long plannedStep = -1;
    private boolean isAttempted;

    CrashTrap(World world, Node node, Count count, boolean losesPower, long nanos, Rng rng) {
        this.world = world;
        this.node = node;
        this.count = count;
        this.losesPower = losesPower;
        endNanos = nanos + PATIENCE_NANOS;
        incarnation = node.incarnation() + (node.up() ? 0 : 1);
        LogUniform positions = switch (count) {
            case WRITE -> WRITES;
            case RENAME -> RENAMES;
            case SYNC -> SYNCS;
            case SEND -> SENDS;
            case WRITE_IN_STEP -> WRITES_OF_SNAPSHOT;
        };
        target = counted() + (long) positions.next(rng);
    }

    Node node() {
        return node;
    }

    private long counted() {
        return switch (count) {
            case WRITE -> node.disk().completed(DiskPoint.Operation.WRITE);
            case RENAME -> node.disk().renames();
            case SYNC -> node.disk().completed(DiskPoint.Operation.SYNC);
            case SEND -> node.sentMessages();
            case WRITE_IN_STEP -> 0;
        };
    }

    /** Returns true once the trap has crashed its node. */
    boolean hasHit() {
        return isAttempted && !node.up();
    }

    /** Returns true if the incarnation for which the trap was set has ended, or the wait has. */
    boolean isOver() {
        return world.nowNanos() > endNanos || node.incarnation() > incarnation
                || (node.incarnation() == incarnation && !node.up());
    }

    /** Plans the attempt for the next step, if the crash can happen there. */
    void plan(Agenda agenda) {
        isAttempted = false;
        if (!node.up() || !agenda.hasRoom() || plannedStep == world.history().steps()) {
            return;
        }
        plannedStep = world.history().steps();
        Pending next = world.time().next();
        if (count == Count.SEND && counted() >= target) {
            agenda.add(world.nowNanos(), () -> attempt(new Crash(node.name(), losesPower)));
        } else if (count != Count.SEND && next != null && next.receiver().node() == node) {
            agenda.addBeforeNextStep(() -> attempt(crashIn(next)));
        }
    }

    private @Nullable Action crashIn(Pending step) {
        // The operation may have come in a step that left no room for a fault.
        long left = Math.max(1, target - counted());
        if (count == Count.RENAME) {
            return CrashPoint.attemptAtRename(world, step, counted() + left, losesPower);
        }
        DiskPoint.Operation operation = count == Count.SYNC ? DiskPoint.Operation.SYNC : DiskPoint.Operation.WRITE;
        return CrashPoint.attempt(world, step, new DiskPoint(operation, (int) left), losesPower);
    }

    private List<Action> attempt(@Nullable Action crash) {
        isAttempted = crash != null && node.up() && node.incarnation() == incarnation;
        return isAttempted ? List.of(Objects.requireNonNull(crash)) : List.of();
    }
}
