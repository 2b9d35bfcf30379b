package dev.heddle.system.client;

import java.net.InetSocketAddress;
import java.util.List;

/** The application as seen by a load balancer in front of it. */
public interface EntryPoints {
    /** Returns true while a process is starting for the first time, and may still open its port. */
    boolean areStarting();

    /** Returns true while a process has started recently enough that it may still open more ports. */
    boolean mayOpenMorePorts();

    /** Returns the unresolved addresses of the ports on which the application is currently listening. */
    List<InetSocketAddress> open();
}
