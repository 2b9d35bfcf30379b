package dev.heddle.harness.world;

import java.time.Duration;

/**
 * A system's assumption about how many of its nodes suffer a loss at a time.
 *
 * @param recovery the time for which all nodes must run and reach each other before earlier losses no longer count
 */
public record LossLimit(NodeLoss loss, int nodes, Duration recovery) {
    /** The limit of a system that states none for disks. No system survives the loss of all of them. */
    static final LossLimit ONE_DISK = new LossLimit(NodeLoss.DISK, 1, Duration.ofNanos(Long.MAX_VALUE));
}
