package dev.heddle.system.defect;

import java.util.Optional;

/** Something that a member of a cluster has done. */
public interface ClusterEvent {
    /**
     * The start of a singleton that another member was running.
     *
     * @param handedOverBy the node that had confirmed the handover, if there was one
     * @param runningOn the node that was running the singleton
     */
    record SecondSingleton(Optional<String> handedOverBy, String runningOn) implements ClusterEvent {}

    /** A seed node has formed a cluster, although an older cluster of that name was running. */
    record SecondCluster() implements ClusterEvent {}
}
