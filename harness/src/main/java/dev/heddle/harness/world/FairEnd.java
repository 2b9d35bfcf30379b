package dev.heddle.harness.world;

import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.delivery.PendingEvents;
import dev.heddle.harness.delivery.Timer;
import dev.heddle.harness.event.Action;
import java.util.List;

/** The last phase of an execution, in which faults stop and a fixed, fair rule chooses every step. */
public final class FairEnd {
    private final List<Node> nodes;
    private final PendingEvents pendingEvents;
    /** The virtual time at which the fair end is over, or 0 before it begins. */
    private long overNanos;

    FairEnd(List<Node> nodes, PendingEvents pendingEvents) {
        this.nodes = nodes;
        this.pendingEvents = pendingEvents;
    }

    void clear() {
        overNanos = 0;
    }

    /** Begins the fair end. Clears all faults, including pending disk errors, except severed links. */
    public void begin(long untilNanos) {
        pendingEvents.network().healAll();
        for (Node node : nodes) {
            node.skewNanos(0);
            node.disk().mend();
        }
        pendingEvents.time().stopFaults(nodes);
        overNanos = untilNanos;
    }

    /** Returns the virtual time at which the fair end is over, in nanoseconds. */
    public long overNanos() {
        return overNanos;
    }

    /** Returns true once the fair end has begun. */
    public boolean begun() {
        return overNanos != 0;
    }

    /**
     * Returns the next action, or null if there is none. In asynchronous time, this is the oldest message or task that
     * can be delivered. In simulated time, it is the next due event. Never returns an armed timer.
     */
    public Action oldest() {
        return pendingEvents.time().oldest();
    }

    /** Returns the timer that is due first, or null. Other timers may be allowed to fire before it. */
    public Timer dueFirst() {
        return pendingEvents.time().dueFirst();
    }
}
