package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/** Something that a member of a cluster has done. */
public sealed interface ClusterEvent
        permits ClusterEvent.SecondCluster, ResolverDecision, SingletonStart, ClusterEvent.LeaseRegained,
        ClusterEvent.ProxyStart, ClusterEvent.PrunedByDelta, ClusterEvent.JoinerCameUpAlone,
        ClusterEvent.EntityRunsTwice, ClusterEvent.Excused, ClusterEvent.SeeksCluster, ClusterEvent.Formed {
    /** A member has seed nodes, uses discovery, or has asked to join an address. */
    record SeeksCluster() implements ClusterEvent {}

    /** A member has joined itself, or has moved a member to {@code Up}. */
    record Formed() implements ClusterEvent {}

    /** A seed node has formed a cluster, although an older cluster of that name was running. */
    record SecondCluster() implements ClusterEvent {}

    /** An admitted member has moved itself to {@code Up}, beside one that is up. One does not know the other. */
    record JoinerCameUpAlone(MemberHistory joiner) implements ClusterEvent {}

    /** A singleton or an entity has run twice because of a defect. The harm that it did may show only later. */
    record Excused(KnownDefect defect) implements ClusterEvent {}

    /**
     * An entity has started while it was still running on another member.
     *
     * @param nanos the simulated time
     * @param coordinator the path of the singleton that allocates its shard
     */
    record EntityRunsTwice(long nanos, MemberHistory earlierHost, String coordinator) implements ClusterEvent {}

    /** A manager has started the singleton with the given path again, after it had lost its lease. */
    record LeaseRegained(String singleton) implements ClusterEvent {}

    /**
     * A member has started a proxy for a singleton.
     *
     * @param hasGivenUpOn returns true if the proxy has lost the singleton with a path, and does not look for it
     * @param takesForOldest returns true if the proxy expects its singleton on the member with a uid
     */
    record ProxyStart(MemberHistory member, Predicate<String> hasGivenUpOn, LongPredicate takesForOldest)
            implements ClusterEvent {}

    /** A replica of distributed data has learned from a delta that a node was pruned, without the pruned value. */
    record PrunedByDelta() implements ClusterEvent {}
}
