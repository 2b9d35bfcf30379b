package dev.heddle.system.cluster;

import java.util.List;

/** The members of a cluster, as one process knows them. */
public interface KnownMembers {
    /** Returns false if the process has no actor system that belongs to a cluster. */
    boolean exists();

    boolean isEmpty();

    /** Returns the names of the members that count for the split-brain resolver. */
    List<String> voting();

    /** Returns the number of members that are up and reachable. */
    long reachable();

    List<ClusterMember> all();
}
