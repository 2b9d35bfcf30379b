package dev.heddle.akka.persistence;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The data that nodes have stored in this execution: events, snapshots, states and leases. They survive crashes. */
public final class Database {
    private final Map<String, Entity> entities = new HashMap<>();
    private final Map<String, Lease> leases = new HashMap<>();

    /** Returns the data of a persistence id. */
    Entity entity(String persistenceId) {
        return entities.computeIfAbsent(persistenceId, id -> new Entity());
    }

    /** Acquires a lease. Returns false if another owner holds it. */
    boolean acquire(String name, Holder holder, long nowNanos) {
        Lease present = leases.get(name);
        if (present != null && !present.holder.owner.equals(holder.owner) && nowNanos < present.expiresNanos) {
            return false;
        }
        leases.put(name, new Lease(holder, Long.MAX_VALUE));
        return true;
    }

    /** Releases a lease. Returns false if another owner holds it. */
    boolean release(String name, Holder holder) {
        Lease present = leases.get(name);
        boolean mine = present == null || present.holder.owner.equals(holder.owner);
        if (mine) {
            leases.remove(name);
        }
        return mine;
    }

    /** Called when a node crashes, so that it no longer renews its leases. */
    public void crashed(String node, long nowNanos) {
        leases.replaceAll((name, lease) -> lease.holder.node.equals(node) && lease.expiresNanos == Long.MAX_VALUE
                ? new Lease(lease.holder, nowNanos + lease.holder.timeoutNanos)
                : lease);
    }

    /** Removes everything, for the next execution. */
    public void clear() {
        entities.clear();
        leases.clear();
    }

    /**
     * A possible owner of leases.
     *
     * @param timeoutNanos the time after which an unrenewed lease expires
     */
    record Holder(String owner, String node, long timeoutNanos) {}

    private record Lease(Holder holder, long expiresNanos) {}

    /** The events, snapshots and state of one persistent actor. */
    static final class Entity {
        final NavigableMap<Long, StoredEvent> events = new TreeMap<>();
        final NavigableMap<Long, StoredSnapshot> snapshots = new TreeMap<>();
        /** The highest sequence number ever written, also if that event was deleted. */
        long highestSequenceNr;
        /** The revision of {@link #state}, or 0 if there was none. */
        long revision;
        /** Null if there is none. */
        StoredObject state;
    }
}
