package dev.heddle.harness.world.delivery;

import dev.heddle.harness.support.random.NodeRandom;
import dev.heddle.harness.world.disk.NodeDisk;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.harness.world.host.NetworkHost;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node: a top-level actor and all its descendants, which crash together. */
public final class Node {
    private final String name;
    private final int index;
    private final NodeDisk disk = new NodeDisk();
    private final NodeRandom random = new NodeRandom();
    private final NetworkHost host = new NetworkHost();
    private @Nullable Endpoint endpoint;
    private int incarnation;
    private boolean up;
    private boolean reserved;
    private boolean server;
    private boolean service;
    private boolean client;
    private AppVersion deployed = AppVersion.ONLY;
    private AppVersion version = AppVersion.ONLY;
    private @Nullable Object handle;
    private long crashSeed;
    private boolean lostPower;
    private boolean losesAllUnsynced;
    private boolean usesTcp;
    private boolean wasFull;
    private boolean limitsConnections;
    private long fullUntilNanos;
    /** The time until which the node is paused. */
    long pausedUntilNanos;
    boolean wasPaused;
    boolean wasSlow;
    private final List<Stall> stalls = new ArrayList<>();
    /** The extra latency of the next call to a database or service. */
    long slowCallNanos;
    /** The start and end of the period during which work has been continuously waiting for a thread. */
    long busySinceNanos;
    long busyUntilNanos;
    private int failingCall;
    private long sentMessages;
    private long hitUntilNanos;
    /** The time at which this incarnation last got an injected exception or disk error, or 0. */
    long injectedNanos;
    NodeClock clock = NodeClock.EXACT;

    Node(String name, int index) {
        this.name = name;
        this.index = index;
    }

    /** Returns a node that is not part of the scenario. It is always up, and no fault can hit it. */
    public static Node outside(String name) {
        Node node = new Node(name, -1);
        node.markAsClient();
        node.up = true;
        return node;
    }

    public String name() {
        return name;
    }

    /** Returns the node's 0-based index. */
    public int index() {
        return index;
    }

    /** Returns the endpoint of the top-level actor, or null for a node {@linkplain #outside outside} the scenario. */
    public @Nullable Endpoint endpoint() {
        return endpoint;
    }

    /** Returns true if the node is paused at the current time, which the caller passes. */
    public boolean isPaused(long nowNanos) {
        return nowNanos < pausedUntilNanos;
    }

    /** Returns true if the node has been paused since its last start, or a slow disk has held up a thread. */
    public boolean wasPaused() {
        return wasPaused;
    }

    /** Returns true if a fault in this round has paused this incarnation, or delayed a message to or from it. */
    public boolean wasSlow() {
        return wasSlow;
    }

    /** Returns the stalls of this incarnation, in all rounds. */
    public List<Stall> stalls() {
        return List.copyOf(stalls);
    }

    void stall(long fromNanos, long untilNanos) {
        wasSlow = true;
        stalls.add(new Stall(fromNanos, untilNanos));
        hitUntil(untilNanos);
    }

    /** Records that a thread waits for the slow disk. The timeouts of other threads may then expire, as in a pause. */
    public void waitsForDisk(long nowNanos) {
        wasPaused = true;
        long endNanos = disk.syncDelay().endNanos();
        // Stalls are added up, so threads that wait together must not each record one.
        if (stalls.stream().noneMatch(stall -> stall.untilNanos() == endNanos)) {
            stall(nowNanos, endNanos);
        }
    }

    /** Records the end of a fault that lasts, or that takes effect later than it was injected. */
    public void hitUntil(long nanos) {
        hitUntilNanos = Math.max(hitUntilNanos, nanos);
    }

    long hitUntilNanos() {
        return Math.max(hitUntilNanos, host.dnsFailsUntilNanos());
    }

    /** Returns true if this incarnation has got an injected exception or disk error at the given time or later. */
    public boolean gotInjectedErrorSince(long nanos) {
        return injectedNanos != 0 && injectedNanos >= nanos;
    }

    /** Returns the number of starts: 0 before the boot, 1 after it. */
    public int incarnation() {
        return incarnation;
    }

    /** Returns true from the time the node starts until it crashes. A node that is down has no effect on others. */
    public boolean up() {
        return up;
    }

    /** Returns true if the node did not start with the other nodes, and has not been added yet. */
    public boolean reserved() {
        return reserved;
    }

    /** Keeps the node from starting with the other nodes. */
    public void reserve() {
        reserved = true;
    }

    /** Returns true if the node is infrastructure, such as a broker, and not part of the application. */
    public boolean isServer() {
        return server;
    }

    /** Makes the node {@linkplain #isServer a server} for all executions. */
    public void markAsServer() {
        server = true;
    }

    /**
     * Returns true if the node is a server that the application calls, such as a database. Call faults affect its
     * requests and replies, explanations show its work, and its clock is never skewed.
     */
    public boolean isService() {
        return service;
    }

    /** Makes the node {@linkplain #isService a service} for all executions. */
    public void markAsService() {
        server = true;
        service = true;
    }

    /**
     * Returns true if the node runs client code. It counts as a server, because it is not part
     * of the application. Only network faults affect it.
     */
    public boolean isClient() {
        return client;
    }

    /** Makes the node {@linkplain #isClient a client} for all executions. */
    public void markAsClient() {
        server = true;
        client = true;
    }

    /**
     * Returns true for a server such as a broker, which is expensive to start and whose internals are left out of
     * explanations.
     */
    public boolean isBlackBox() {
        return server && !service && !client;
    }

    public NetworkHost host() {
        return host;
    }

    /** Returns true if a fault has exhausted the connections to the node's server in this execution. */
    public boolean wasFull() {
        return wasFull;
    }

    /** Records that a server on this node accepts only a limited number of connections. */
    public void limitConnections() {
        limitsConnections = true;
    }

    public boolean limitsConnections() {
        return limitsConnections;
    }

    /** Returns the time until which clients outside the scenario hold all free connections to the node's server. */
    public long fullUntilNanos() {
        return fullUntilNanos;
    }

    public void fullUntilNanos(long nanos) {
        fullUntilNanos = nanos;
        wasFull |= nanos > 0;
        hitUntil(nanos);
    }

    /** Returns the version with which the node last started. */
    public AppVersion version() {
        return version;
    }

    /** Returns the version with which the node will next start. */
    public AppVersion deployed() {
        return deployed;
    }

    /** Sets the version for the next start. A node that has two versions begins each execution with the old one. */
    public void deploy(AppVersion next) {
        deployed = next;
    }

    public NodeDisk disk() {
        return disk;
    }

    public void countSend() {
        sentMessages++;
    }

    /** Returns a number that grows with each message to another node. */
    public long sentMessages() {
        return sentMessages;
    }

    /** Records that the node has a TCP connection to another node. */
    public void usesTcp() {
        usesTcp = true;
    }

    /** Returns true if a power loss would differ from killing the process, because of files or connections. */
    public boolean dependsOnPower() {
        return usesTcp || disk.hasFiles();
    }

    /** Turns the upcoming crash into a power loss. */
    public void losePower() {
        lostPower = true;
    }

    /** Returns true if the node has lost power and not yet restarted. */
    public boolean hasLostPower() {
        return lostPower;
    }

    /** Makes a power loss of this incarnation discard all unsynced data, and not just what its seed chooses. */
    public void loseAllUnsynced() {
        losesAllUnsynced = true;
    }

    public boolean losesAllUnsynced() {
        return losesAllUnsynced;
    }

    /** Returns a seed that determines what is lost when this incarnation crashes. */
    public long crashSeed() {
        return crashSeed;
    }

    /** Returns the random source of the current incarnation. */
    public NodeRandom random() {
        return random;
    }

    /** Returns the adapter's object for this node, or null. */
    public @Nullable Object handle() {
        return handle;
    }

    /** Sets the adapter's object for this node. It is removed when the node stops. */
    public void handle(@Nullable Object adaptersOwn) {
        handle = adaptersOwn;
    }

    /**
     * Returns the position of the message that will fail among the node's upcoming service requests and replies, where
     * 1 is the next. Returns 0 if none will fail.
     */
    public int failingCall() {
        return failingCall;
    }

    public void failingCall(int number) {
        failingCall = number;
    }

    /** Returns true if a fault is waiting to fail or delay this node's very next request or reply. */
    public boolean isNextCallHit() {
        return failingCall == 1 || slowCallNanos > 0;
    }

    /** Counts a service request or reply. Returns true if it fails. */
    boolean countCall() {
        if (failingCall <= 0) {
            return false;
        }
        failingCall--;
        return failingCall == 0;
    }

    /** Returns the node's clocks, which survive crashes. */
    public NodeClock clock() {
        return clock;
    }

    void wipe(Endpoint fresh, long seed) {
        endpoint = fresh;
        incarnation = 0;
        if (deployed == AppVersion.NEW) {
            deployed = AppVersion.OLD;
        }
        version = deployed;
        lostPower = false;
        usesTcp = false;
        limitsConnections = false;
        wasFull = false;
        up = false;
        reserved = false;
        handle = null;
        pausedUntilNanos = 0;
        wasPaused = false;
        wasSlow = false;
        stalls.clear();
        slowCallNanos = 0;
        failingCall = 0;
        hitUntilNanos = 0;
        busyUntilNanos = 0;
        clock = NodeClock.EXACT;
        disk.wipe();
        host.wipe();
        random.reset(seed, index, 0);
    }

    void up(long seed) {
        up = true;
        reserved = false;
        incarnation++;
        version = deployed;
        lostPower = false;
        losesAllUnsynced = false;
        fullUntilNanos = 0;
        injectedNanos = 0;
        pausedUntilNanos = 0;
        wasPaused = false;
        wasSlow = false;
        stalls.clear();
        // Index 0 is free for this purpose, because the node's own random numbers start at index 1.
        crashSeed = NodeRandom.draw(seed, index, incarnation, 0);
        disk.mount();
        random.reset(seed, index, incarnation);
    }

    void down() {
        up = false;
        disk.crash(crashSeed);
    }

    /** Runs code as if the node were down, so that it has no effect on others. */
    public void asIfDown(Runnable body) {
        boolean before = up;
        up = false;
        try {
            body.run();
        } finally {
            up = before;
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
