package dev.heddle.examples.failover;

import java.util.List;

/** The messages between switches and controllers. */
final class FailoverProtocol {
    private FailoverProtocol() {}

    /** A notification to a switch that the link on a port is cut. */
    record Cut(int port) {}

    /**
     * A report to the controllers of a switch's dead links.
     *
     * @param from the switch
     * @param number the sequence number, incremented each time a link fails
     * @param dead the ports with dead links, ascending
     */
    record Report(String from, int number, List<Integer> dead) {}

    /**
     * A rule that tells a switch which port to use.
     *
     * @param generation 1 for the first master, 2 for its successor
     * @param port the port, or 0 for none
     */
    record Forward(int generation, int port) {}

    /** A request for a switch's current report. */
    record Ask() {}
}
