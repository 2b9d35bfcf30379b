package dev.heddle.system.cluster;

import dev.heddle.harness.world.delivery.Node;
import java.util.List;

/** A running process with an actor library, as seen by other processes and by discovery. */
public interface ActorProcess {
    Node node();

    ProcessWire wire();

    /** Returns true while the start-up code is running and has not yet created an actor system. */
    boolean awaitsSystem();

    /** Returns the address of the actor system that belongs to a cluster, or null if there is none. */
    SystemAddress clusterAddress();

    KnownMembers members();

    /** Joins a cluster through its members. Forms a new cluster if the only member is the process itself. */
    void join(List<SystemAddress> members);
}
