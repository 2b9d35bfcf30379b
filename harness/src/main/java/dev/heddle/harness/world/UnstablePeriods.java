package dev.heddle.harness.world;

import dev.heddle.harness.world.delivery.FailureTracker;
import dev.heddle.harness.world.delivery.FaultMarks;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The periods of an execution in which a fault was active, or the system was still dealing with one. */
final class UnstablePeriods {
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The time that gossip, proxies and routers get to catch up with a stable cluster. */
    private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(20);
    /**
     * The least time for a reply, and for a system of {@linkplain Stability#UNKNOWN unknown stability} to deal with a
     * fault. It lets the common timeouts of a minute expire.
     */
    private static final long MIN_REACTION_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final List<Node> nodes;
    private final FaultMarks marks;
    private final FailureTracker failures;
    /** The start of each period, by its end. */
    private final NavigableMap<Long, Long> periods = new TreeMap<>();
    private Stability stability = Stability.UNKNOWN;
    private long sampledNanos;
    private boolean wasUnstable;

    UnstablePeriods(List<Node> nodes, FaultMarks marks, FailureTracker failures) {
        this.nodes = nodes;
        this.marks = marks;
        this.failures = failures;
    }

    void clear() {
        periods.clear();
        stability = Stability.UNKNOWN;
        sampledNanos = World.EPOCH_NANOS;
        wasUnstable = false;
    }

    /** Looks at the system between two steps, at most once per simulated second. */
    void sample(TargetSystem system, long nowNanos) {
        if (nowNanos - sampledNanos < SAMPLE_NANOS) {
            return;
        }
        stability = system.stability();
        boolean isUnstable = stability == Stability.CHANGING || hasFaultSinceSample();
        if (isUnstable || wasUnstable) {
            periods.put(nowNanos, sampledNanos);
        }
        wasUnstable = isUnstable;
        sampledNanos = nowNanos;
    }

    private boolean hasFaultSinceSample() {
        // A stable cluster has removed the nodes that are down.
        return failures.lastFaultNanos() >= sampledNanos || nodes.stream()
                .filter(node -> node.up() || stability != Stability.STABLE)
                .anyMatch(node -> marks.latestNanos(node) >= sampledNanos);
    }

    /**
     * Returns true if the system had dealt with all faults when a request was sent, and met no other while it was due.
     *
     * @param recoveryNanos the time that the scenario allows for a recovery, and so for a reply
     */
    boolean wasStableAround(long sentNanos, long recoveryNanos) {
        long reactionNanos = Math.max(MIN_REACTION_NANOS, recoveryNanos);
        long fromNanos = sentNanos - (stability == Stability.UNKNOWN ? reactionNanos : CATCH_UP_NANOS);
        long untilNanos = sentNanos + reactionNanos;
        if (untilNanos >= sampledNanos && (wasUnstable || hasFaultSinceSample())) {
            return false;
        }
        Map.Entry<Long, Long> first = periods.ceilingEntry(fromNanos);
        return first == null || first.getValue() > untilNanos;
    }
}
