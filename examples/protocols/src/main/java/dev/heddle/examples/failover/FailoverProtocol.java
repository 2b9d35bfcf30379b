package dev.heddle.examples.failover;

import java.util.List;

/** The messages between switches and controllers. */
final class FailoverProtocol {
    private FailoverProtocol() {}

    /** Tells a switch that the link at a port is cut. */
    record Cut(int port) {}

    /**
     * Tells the controllers which links of a switch are dead.
     *
     * @param from the switch
     * @param number the sequence number, incremented each time a link fails
     * @param dead the ports with dead links, ascending
     */
    record Report(String from, int number, List<Integer> dead) {}

    /**
     * Tells a switch which port to use.
     *
     * @param generation 1 for the first master, 2 for its successor
     * @param port the port, or 0 for none
     */
    record Forward(int generation, int port) {}

    /** Asks a switch for its current report. */
    record Ask() {}

    /** Tells a switch that its reports up to this number have been handled. */
    record Commit(int number) {}

    /** Tells a switch that there is a new master, which needs all uncommitted reports. */
    record Promoted() {}

    /** Sends a log entry to the standby. */
    record Append(Report report) {}

    /** Tells the master that the standby has appended a log entry. */
    record Appended() {}

    /** Tells the standby that the master has handled a report. */
    record Acted(Report report) {}
}
