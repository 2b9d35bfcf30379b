package dev.heddle.jvm.net;

import dev.heddle.harness.delivery.Node;

/** The way between the two ends of a connection. A path that has fallen silent stays so. */
final class NetworkPath {
    /** The things that a path does with segments. */
    enum State {
        CLEAR,
        /** They are acknowledged but not passed on, as by a proxy that hangs. Only the client's close gets through. */
        HUNG,
        /** They are dropped. */
        DARK
    }

    private final Node client;
    private final Node server;
    private final int clientMoves;
    private final int serverMoves;
    private State state = State.CLEAR;

    /** Creates a path between the present addresses of two nodes, each of which may be null. */
    NetworkPath(Node client, Node server) {
        this.client = client;
        this.server = server;
        clientMoves = moves(client);
        serverMoves = moves(server);
    }

    private static int moves(Node node) {
        return node == null ? 0 : node.host().moves();
    }

    /** Returns the state for the segments to a node. Nobody answers at an address that the node has left. */
    State towards(Node node) {
        return moves(node) == (node == server ? serverMoves : clientMoves) ? state : State.DARK;
    }

    boolean isClear() {
        return towards(client) == State.CLEAR && towards(server) == State.CLEAR;
    }

    void set(State silent) {
        state = silent;
    }
}
