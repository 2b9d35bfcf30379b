package dev.heddle.harness.world.delivery;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The nodes that depend on each other, as their traffic shows.
 *
 * <p>A request cannot be followed through stashes, buffers, batches and locks. So it is taken to depend on every node
 * that its receiver has been in contact with, directly or through other nodes.
 */
public final class Contacts {
    private static final int CONTACT = 1;
    /** An application's message that no command caused, such as a heartbeat or a vote. */
    private static final int UNPROMPTED = 2;
    private static final int BYTES = 4;
    private static final int HTTP = 8;
    /** A library's own protocol, such as a cluster's gossip. */
    private static final int LIBRARY = 16;
    /** The length at which a chain of causes counts as a protocol, even if a command began it. */
    private static final int MAX_CAUSES = 1_000;

    private final List<Node> nodes;
    /** The kinds of traffic from each node to each other node, as bits. */
    private final int[][] traffic;
    private final BitSet usersOfEmbeddedServices = new BitSet();

    public Contacts(List<Node> nodes) {
        this.nodes = nodes;
        traffic = new int[nodes.size()][nodes.size()];
    }

    public void clear() {
        for (int[] ofNode : traffic) {
            Arrays.fill(ofNode, 0);
        }
        usersOfEmbeddedServices.clear();
    }

    /** Returns false if either node is a service or a client. Those only take part in calls. */
    static boolean arePeers(Node a, Node b) {
        return !a.isService() && !b.isService() && !a.isClient() && !b.isClient();
    }

    /** Called for each new message, timer and task. */
    public void created(Pending pending) {
        if (pending instanceof Message message) {
            Node from = message.from().node();
            Node to = message.to().node();
            if (from != null && to != null && from != to) {
                traffic[from.index()][to.index()] |= CONTACT | kindOf(message, traffic[from.index()][to.index()]);
            }
        } else if (pending.isServiceExchange()) {
            usesEmbeddedService(pending.receiver().requireNode());
        }
    }

    private static int kindOf(Message message, int knownKinds) {
        if (message instanceof Packet packet) {
            return kindOfData(packet);
        }
        // A lossless message is a notification from the runtime, such as that of a watched actor's end.
        if (message.lossless()) {
            return CONTACT;
        }
        int kind = message.isProtocol() || message.isInternal() ? LIBRARY : UNPROMPTED;
        return (knownKinds & kind) != 0 || isPrompted(message) ? CONTACT : kind;
    }

    /**
     * Returns true if a command caused a message without a timer in between. Its {@link ClientRequest} cannot tell:
     * an election timer inherits that too, and asynchronous time has none.
     */
    private static boolean isPrompted(Message message) {
        Pending cause = message.cause;
        for (int i = 0; i < MAX_CAUSES && cause != null && !(cause instanceof Timer); i++) {
            if (cause instanceof Message earlier && earlier.from().node() == null) {
                return true;
            }
            cause = cause.cause;
        }
        return false;
    }

    private static int kindOfData(Packet packet) {
        if (packet.isHttp()) {
            return HTTP;
        }
        return packet.length() > 0 ? BYTES : CONTACT;
    }

    /** Records that a node uses a fake or a journal, through which other nodes can affect it. */
    public void usesEmbeddedService(Node node) {
        usersOfEmbeddedServices.set(node.index());
    }

    /** Records that a node waits for a peer that it cannot address yet, and which may be any node. */
    public void seeksPeer(Node node) {
        addToAll(node, CONTACT);
    }

    /** Records that a node is to form a cluster, for which it may wait for the others without any message. */
    public void joinsCluster(Node node) {
        addToAll(node, CONTACT | LIBRARY);
    }

    private void addToAll(Node node, int kinds) {
        for (Node other : nodes) {
            if (other != node && !other.isClient()) {
                traffic[node.index()][other.index()] |= kinds;
            }
        }
    }

    /** Returns a node and all nodes that it depends on. */
    public List<Node> reachOf(Node node) {
        return reachOf(node, this::areInContact);
    }

    private List<Node> reachOf(Node node, BiPredicate<Node, Node> dependsOn) {
        List<Node> reach = new ArrayList<>(List.of(node));
        for (int i = 0; i < reach.size(); i++) {
            for (Node other : nodes) {
                // Servers do not depend on each other just because one client calls them all.
                if (!other.isClient() && dependsOn.test(reach.get(i), other) && !reach.contains(other)) {
                    reach.add(other);
                }
            }
        }
        return reach;
    }

    /** Returns a node and the nodes that it depends on without a service in between. */
    public List<Node> peersOf(Node node) {
        return reachOf(node, (from, to) -> !to.isService() && between(from, to) != 0);
    }

    /**
     * Returns the nodes that may hold work for a node. A broker or a fake may pass work on and forget it. A database
     * keeps its rows, and frees the locks of a client that is gone.
     */
    public List<Node> workersOf(Node node) {
        return reachOf(node, (from, to) -> !to.limitsConnections() && areInContact(from, to));
    }

    /** Returns all database servers. */
    public List<Node> databases() {
        return nodes.stream().filter(Node::limitsConnections).toList();
    }

    private boolean areInContact(Node a, Node b) {
        return between(a, b) != 0 || (usersOfEmbeddedServices.get(a.index()) && usersOfEmbeddedServices.get(b.index()));
    }

    /** Returns true if a node may run a protocol with its peers, such as an election, besides serving requests. */
    public boolean coordinates(Node node) {
        return runsOwnProtocol(node)
                || nodes.stream().anyMatch(other -> arePeers(node, other) && (between(node, other) & LIBRARY) != 0);
    }

    /** Returns true if a node may run a protocol whose clocks and timeouts are unknown, unlike those of a cluster. */
    public boolean runsOwnProtocol(Node node) {
        return nodes.stream().anyMatch(other -> arePeers(node, other) && mayBeProtocol(between(node, other)));
    }

    /** Returns the number of nodes that have sent their peers something that may belong to a protocol. */
    public long protocolSenders() {
        return nodes.stream().filter(from -> nodes.stream().anyMatch(to -> sendsProtocol(from, to))).count();
    }

    private boolean sendsProtocol(Node from, Node to) {
        int kinds = traffic[from.index()][to.index()];
        return arePeers(from, to) && (mayBeProtocol(kinds) || (kinds & LIBRARY) != 0);
    }

    public boolean speakOnlyHttp(Node a, Node b) {
        return (between(a, b) & (HTTP | UNPROMPTED | LIBRARY)) == HTTP;
    }

    private static boolean mayBeProtocol(int kinds) {
        boolean unknownBytes = (kinds & BYTES) != 0 && (kinds & HTTP) == 0;
        return unknownBytes || (kinds & UNPROMPTED) != 0;
    }

    private int between(Node a, Node b) {
        return traffic[a.index()][b.index()] | traffic[b.index()][a.index()];
    }
}
