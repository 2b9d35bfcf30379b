package dev.heddle.system.defect;

import java.util.List;

/**
 * The start of a singleton, which may be a shard coordinator.
 *
 * @param nanos the simulated time
 * @param path the singleton's actor path
 * @param alsoRunningOn the other nodes that were running it
 */
public record SingletonStart(long nanos, String path, Reason reason, List<String> alsoRunningOn)
        implements ClusterEvent {
    /** The reason why a singleton's manager starts it. */
    public sealed interface Reason {}

    /** The given node has confirmed that it does not run the singleton. */
    public record HandedOver(String by) implements Reason {}

    /** The member has just become {@code Up}, and knows no older member. */
    public record OldestOnArrival() implements Reason {}

    /** Any other reason, such as the end of a removal margin or a lease that was lost. */
    public record OtherReason() implements Reason {}
}
