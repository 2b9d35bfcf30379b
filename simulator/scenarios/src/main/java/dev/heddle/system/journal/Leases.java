package dev.heddle.system.journal;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The leases in a {@link Database}. As with Kubernetes, the server has no clock: expiry is judged by the callers. */
public final class Leases {
    private final Map<String, Grant> grants = new HashMap<>();
    private final Map<String, Resource> resources = new HashMap<>();

    /**
     * The record of a lease that is taken.
     *
     * @param expiresMillis the time after which others may take the lease, by the owner's wall clock
     * @param expiresNanos the same time, in simulated time
     * @param isHeld returns true while the owner runs, and believes that it has the lease
     */
    public record Grant(String owner, long expiresMillis, long expiresNanos, BooleanSupplier isHeld) {}

    /**
     * A lease as the Kubernetes API shows it, for callers that judge its expiry themselves.
     *
     * @param owner empty if the lease is free
     * @param version the number of updates so far
     * @param millis the time of the last update, by its writer's wall clock
     */
    public record Resource(String owner, long version, long millis) {}

    /** Returns the resource of a lease, which is free until its first update. */
    public Resource read(String name) {
        return resources.getOrDefault(name, new Resource("", 0, 0));
    }

    /**
     * Replaces the resource of a lease. Returns false if it no longer has the expected version.
     *
     * @param grant the new owner's grant; an empty owner frees the lease
     * @param nowMillis the time by the caller's wall clock
     */
    public boolean tryUpdate(String name, long expectedVersion, Grant grant, long nowMillis) {
        if (read(name).version != expectedVersion) {
            return false;
        }
        resources.put(name, new Resource(grant.owner, expectedVersion + 1, nowMillis));
        if (grant.owner.isEmpty()) {
            grants.remove(name);
        } else {
            grants.put(name, grant);
        }
        return true;
    }

    /**
     * Takes a lease. Returns false if another owner has it, and it has not expired.
     *
     * @param nowMillis the time by the caller's wall clock
     */
    public boolean tryAcquire(String name, Grant wanted, long nowMillis) {
        Grant present = grants.get(name);
        boolean isOfOtherOwner = present != null && !present.owner.equals(wanted.owner);
        if (isOfOtherOwner && nowMillis <= present.expiresMillis) {
            return false;
        }
        grants.put(name, wanted);
        return true;
    }

    /** Extends a lease. Returns false if another owner has taken it in the meantime. */
    public boolean tryRenew(String name, Grant extended) {
        if (!isOwner(name, extended.owner)) {
            return false;
        }
        grants.put(name, extended);
        return true;
    }

    /** Frees a lease, unless another owner has taken it in the meantime. */
    public void release(String name, String owner) {
        if (isOwner(name, owner)) {
            grants.remove(name);
        }
    }

    /** Returns true if the owner of a lease runs, and believes that it has the lease. */
    public boolean isHeld(String name) {
        return grants.containsKey(name) && grants.get(name).isHeld.getAsBoolean();
    }

    /** Returns true if a lease whose owner has crashed or has lost it has yet to expire. */
    public boolean hasAbandoned(long nowNanos) {
        return grants.values().stream()
                .anyMatch(grant -> !grant.isHeld.getAsBoolean() && nowNanos < grant.expiresNanos);
    }

    private boolean isOwner(String name, String owner) {
        return grants.containsKey(name) && grants.get(name).owner.equals(owner);
    }

    void clear() {
        grants.clear();
        resources.clear();
    }
}
