package dev.heddle.harness.world.delivery;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The sender or receiver of messages: an actor ({@code n1}, {@code n1/worker}) or a client. */
public final class Endpoint {
    private static final Channel[] NONE = {};

    /** The limit that keeps the arrays small if each request has an actor of its own. */
    private static final int MAX_INDEXED_ID = 128;

    private final String name;
    private final @Nullable Node node;
    private final int id;
    /** The channels by the id of their receiver. Only the first ids are in the array, which is faster. */
    private Channel[] outgoing = NONE;
    private final Map<Integer, Channel> overflowChannels = new HashMap<>();
    private @Nullable Map<String, int[]> counts;
    private boolean inContainer;

    /** The number of steps in which the actor has run. */
    int steps;
    /** The time until which the actor stays descheduled. */
    long heldUntilNanos;
    /** Counts all timers that the actor ever armed. */
    final OccurrenceCounter timers = new OccurrenceCounter();
    /** Counts all tasks that the actor ever submitted. */
    final OccurrenceCounter tasks = new OccurrenceCounter();

    Endpoint(String name, @Nullable Node node, int id) {
        this.name = name;
        this.node = node;
        this.id = id;
    }

    /** Returns the name used in schedules. */
    public String name() {
        return name;
    }

    /** Returns the actor's node, or null for a client. */
    public @Nullable Node node() {
        return node;
    }

    /** Returns the node of an endpoint that is not a client. Only such an endpoint receives messages or runs code. */
    public Node requireNode() {
        return Objects.requireNonNull(node, name);
    }

    /** Returns the number of endpoints that were created before this one in the execution. */
    public int id() {
        return id;
    }

    /** Returns the channel to another endpoint, or null if none has been used yet. */
    @Nullable
    Channel channelTo(Endpoint to) {
        if (to.id >= MAX_INDEXED_ID) {
            return overflowChannels.get(to.id);
        }
        return to.id < outgoing.length ? outgoing[to.id] : null;
    }

    /** Counts an occurrence of a label or a source location, and returns its 1-based number. */
    public int count(String key) {
        if (counts == null) {
            counts = new HashMap<>();
        }
        int[] count = counts.get(key);
        if (count == null) {
            count = new int[1];
            counts.put(key, count);
        }
        return ++count[0];
    }

    void connect(Channel channel) {
        int index = channel.to().id;
        if (index >= MAX_INDEXED_ID) {
            overflowChannels.put(index, channel);
            return;
        }
        if (index >= outgoing.length) {
            outgoing = Arrays.copyOf(outgoing, Math.max(8, Integer.highestOneBit(index) * 2));
        }
        outgoing[index] = channel;
    }

    @Override
    public String toString() {
        return name;
    }

    /** Records that the endpoint belongs to a containerized server that shares its node with the application. */
    public void runsInContainer() {
        inContainer = true;
    }

    /** Returns true if the endpoint belongs to a container, or to another {@linkplain Node#isBlackBox black box}. */
    public boolean isInBlackBox() {
        return inContainer || (node() != null && node().isBlackBox());
    }

    /** Returns true if the endpoint belongs to a {@linkplain Node#isServer server}, which may be in a container. */
    public boolean isOnServer() {
        return inContainer || (node() != null && node().isServer());
    }
}
