package dev.heddle.system.cluster;

import java.util.List;

/** The members of a cluster, as known to one process. */
public interface KnownMembers {
    /** Returns false if the process has no actor system that belongs to a cluster. */
    boolean exists();

    boolean isEmpty();

    /** Returns the names of the members that the split-brain resolver counts. */
    List<String> voting();

    /** Returns the number of members that are up and reachable. */
    long reachable();

    List<ClusterMember> all();

    /** Returns the oldest member, and then that of each role. They run the singletons and sharding's coordinators. */
    default List<String> oldest() {
        return List.of();
    }
}
