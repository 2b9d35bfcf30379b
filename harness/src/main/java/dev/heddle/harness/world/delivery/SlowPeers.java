package dev.heddle.harness.world.delivery;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The services that the application has called, and those of them that are slow for a while. A service is named after
 * its node, after the interface of a fake, or {@code journal} or {@code lease}.
 */
public final class SlowPeers {
    private final LongSupplier clock;
    private final FaultMarks marks;
    private final Set<String> called = new LinkedHashSet<>();
    private final Map<String, Slowness> slow = new HashMap<>();

    /** The service times of the services that have a queue of their own. */
    private final Map<String, Long> serviceNanos = new HashMap<>();

    private record Slowness(long delayNanos, long endNanos) {}

    SlowPeers(LongSupplier clock, FaultMarks marks) {
        this.clock = clock;
        this.marks = marks;
    }

    void clear() {
        called.clear();
        slow.clear();
        serviceNanos.clear();
    }

    /** Returns the services that have been called in this execution, in the order of their first calls. */
    public List<String> called() {
        return List.copyOf(called);
    }

    public boolean wasCalled(String peer) {
        return called.contains(peer);
    }

    /** Makes each call to a service take longer, until the given time. Replaces any earlier slowness of it. */
    public void slowDown(String peer, long delayNanos, long endNanos) {
        slow.put(peer, new Slowness(delayNanos, endNanos));
    }

    public boolean isSlow(String peer) {
        Slowness slowness = slow.get(peer);
        return slowness != null && clock.getAsLong() < slowness.endNanos;
    }

    void stopFaults() {
        slow.clear();
    }

    /** Records that a service adds the delay to its own service time, so that a slow call also holds up the next. */
    public void delaysItself(String peer, long nanosPerCall) {
        serviceNanos.put(peer, nanosPerCall);
    }

    /** Returns the time that a service takes for a call without any fault, or 0. */
    public long serviceNanos(String peer) {
        return serviceNanos.getOrDefault(peer, 0L);
    }

    /** Returns the extra time for a call that a service begins now. No call is delayed past the end of the fault. */
    public long delayNanos(String peer, Node caller) {
        called.add(peer);
        Slowness slowness = slow.get(peer);
        if (slowness == null || slowness.endNanos <= clock.getAsLong()) {
            return 0;
        }
        marks.add(caller, Harm.ERROR);
        caller.host().loseContact();
        long nanos = Math.min(slowness.delayNanos, slowness.endNanos - clock.getAsLong());
        caller.hitUntil(clock.getAsLong() + nanos);
        return nanos;
    }

    /** Returns the extra time for a request or a reply that is sent now. */
    long delayNanos(Pending exchange) {
        exchange.delayingPeer().ifPresent(called::add);
        return exchange.delayingPeer().filter(peer -> !serviceNanos.containsKey(peer))
                .map(peer -> delayNanos(peer, exchange.caller())).orElse(0L);
    }
}
