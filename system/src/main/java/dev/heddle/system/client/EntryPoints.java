package dev.heddle.system.client;

import java.net.InetSocketAddress;
import java.util.List;

/** The application, as a load balancer in front of it sees it. */
public interface EntryPoints {
    /** Returns true while a process starts for the first time, and may still open its port. */
    boolean areStarting();

    /** Returns true while a process is so young that it may open a port beside those that it has. */
    boolean mayOpenMorePorts();

    /** Returns the unresolved addresses of the ports on which the application listens now. */
    List<InetSocketAddress> open();
}
