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
}
