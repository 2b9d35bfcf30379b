package dev.heddle.jvm.net;

import dev.heddle.harness.world.delivery.Node;

/** The route between the two ends of a connection. Once a path stops forwarding segments, it never recovers. */
final class NetworkPath {
    /** The ways a path can treat segments. */
    enum State {
        CLEAR,
        /** Segments are acknowledged but not forwarded, as with a hung proxy. Only the client's close gets through. */
        HUNG,
        /** Segments are dropped. */
        DARK
    }

    private final Node client;
    private final Node server;
    private final int clientMoves;
    private int serverMoves;
    private State state = State.CLEAR;

    /** Creates a path between the current addresses of two nodes, either of which may be null. */
    NetworkPath(Node client, Node server) {
        this.client = client;
        this.server = server;
        clientMoves = moves(client);
        serverMoves = moves(server);
    }

    private static int moves(Node node) {
        return node == null ? 0 : node.host().moves();
    }

    /** Returns the state for segments sent to a node. Nothing responds at the node's former addresses. */
    State towards(Node node) {
        return hasMoved(node) ? State.DARK : state;
    }

    /** Returns true if the path leads to a former address of a node. */
    boolean hasMoved(Node node) {
        return moves(node) != (node == server ? serverMoves : clientMoves);
    }

    /** Records that the server had left its address before the path was created. */
    void vacate() {
        serverMoves = -1;
        state = State.DARK;
    }

    boolean isClear() {
        return towards(client) == State.CLEAR && towards(server) == State.CLEAR;
    }

    void set(State silent) {
        state = silent;
    }
}
