package dev.heddle.system.defect;

/** Something that a member of a cluster has done. */
public sealed interface ClusterEvent permits ClusterEvent.SecondCluster, ResolverDecision, SingletonStart {
    /** A seed node has formed a cluster, although an older cluster of that name was running. */
    record SecondCluster() implements ClusterEvent {}
}
