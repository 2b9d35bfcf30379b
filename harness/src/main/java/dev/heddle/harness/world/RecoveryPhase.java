package dev.heddle.harness.world;

import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.PendingEvents;
import java.util.List;

/** The last phase of an execution or of a round, in which faults stop and a fixed, fair rule chooses every step. */
public final class RecoveryPhase {
    private final List<Node> nodes;
    private final PendingEvents pendingEvents;
    /** The simulated time at which the recovery phase is over, or 0 before it begins. */
    private long overNanos;
    private long begunNanos;
    private boolean followed;
    private boolean passed;

    RecoveryPhase(List<Node> nodes, PendingEvents pendingEvents) {
        this.nodes = nodes;
        this.pendingEvents = pendingEvents;
    }

    void clear() {
        overNanos = 0;
        followed = false;
        passed = false;
    }

    /** Requests that control return to the strategy once this round has passed its final checks. */
    public void continueAfterwards() {
        followed = true;
    }

    /** Returns true if the execution continues after this round. */
    public boolean isFollowed() {
        return followed;
    }

    /** Records that the round has passed its final checks. The system has no faults until the next round begins. */
    public void pass() {
        passed = true;
    }

    /** Returns true from the final checks of a round to the beginning of the next round. */
    public boolean passed() {
        return passed;
    }

    /** Returns true from the beginning of the recovery phase to its final checks. */
    public boolean isRunning() {
        return begun() && !passed;
    }

    /** Begins the recovery phase. Clears all faults and pending disk errors, but does not restore severed links. */
    public void begin(long nowNanos, long lengthNanos) {
        pendingEvents.network().healAll();
        for (Node node : nodes) {
            node.skewNanos(0);
            node.disk().clearErrors();
        }
        pendingEvents.time().stopFaults(nodes);
        begunNanos = nowNanos;
        overNanos = nowNanos + lengthNanos;
    }

    /**
     * Returns the simulated time at which the recovery phase cleared the faults, in nanoseconds; 0 before it begins.
     */
    public long begunNanos() {
        return begun() ? begunNanos : 0;
    }

    /** Returns the simulated time at which the recovery phase is over, in nanoseconds. */
    public long overNanos() {
        return overNanos;
    }

    /** Returns true once the recovery phase of the current round has begun. */
    public boolean begun() {
        return overNanos != 0;
    }
}
