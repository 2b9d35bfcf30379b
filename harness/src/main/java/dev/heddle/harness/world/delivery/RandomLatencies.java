package dev.heddle.harness.world.delivery;

import dev.heddle.harness.schedule.Latency;
import dev.heddle.harness.support.random.LogUniform;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The random latencies of {@link SimulatedTime}.
 *
 * <p>An ordinary latency is a hash of the seed, the link and the send time, so it stays the same if an unrelated event
 * is removed from the execution.
 *
 * <p>Within a node, the latency is the wait for a thread. In each execution, the order of magnitude of these waits is
 * drawn per actor, so that one actor can fall far behind another, like a low-priority thread in PCT (Burckhardt et al.,
 * ASPLOS 2010).
 */
final class RandomLatencies {
    private static final int NANOS_PER_MICRO = 1000;
    /** The latencies of a database or service, in microseconds; each execution draws a narrower range. */
    private static final Latency TO_SERVICE = new Latency(1, 20_000, 0);
    /** The longest ordinary wait for a thread or for a service. */
    static final long LONGEST_TURN_NANOS = TO_SERVICE.mostMicros() * NANOS_PER_MICRO;
    /** The range from which each execution draws the typical wait of its slowest actor, in microseconds. */
    private static final LogUniform SLOWEST_MICROS = new LogUniform(100, 4_000);
    /** The ratio between the typical waits of the slowest and the fastest actor, as a power of two. */
    private static final int OCTAVES = 9;
    private static final int BUSY_SPEED_UP = 500;

    private final Latency between;
    /** The number of nodes, plus one for all clients. */
    private final int ends;
    private final StepContext context;
    private final SlowPeers slowPeers;
    private final Link[] links;
    private long seed;
    private double slowestMicros;
    private boolean lossless;
    private boolean usesServices;

    /** The latencies from one node, or from all clients, to another node in one execution. */
    private static final class Link {
        long seed;
        double least;
        double range;
        /** The time of the last message, and the number of messages sent at that time. */
        long lastNanos;
        int position;
        /** The additional latency of the next message. */
        long delayNanos;
    }

    /** @param between the range of the latencies between nodes */
    RandomLatencies(Latency between, int nodes, StepContext context, SlowPeers slowPeers) {
        this.slowPeers = slowPeers;
        this.between = between;
        this.context = context;
        ends = nodes + 1;
        links = new Link[ends * ends];
    }

    void reset(long newSeed) {
        Arrays.fill(links, null);
        seed = newSeed;
        slowestMicros = SLOWEST_MICROS.quantile(unit(Mix64.mix(seed)));
        lossless = false;
        usesServices = false;
    }

    /** Returns the longest ordinary latency between two nodes. */
    long longestNanos() {
        return between.mostMicros() * NANOS_PER_MICRO;
    }

    boolean usesServices() {
        return usesServices;
    }

    void delayNext(Node from, Node to, long nanos) {
        link(from, to).delayNanos = nanos;
    }

    /** Cancels all delays, and stops dropping messages until {@link #allowLosses}. */
    void stopFaults() {
        for (Link link : links) {
            if (link != null) {
                link.delayNanos = 0;
            }
        }
        lossless = true;
    }

    void allowLosses() {
        lossless = false;
    }

    /** Sets the time at which a message arrives. Returns false if it arrives only through retransmission. */
    boolean transmit(Message message) {
        Link link = link(message.from().node(), message.to().requireNode());
        long bits = draw(link);
        long nanos = latency(link, bits) + link.delayNanos + (message.isServiceExchange() ? beginCall(message) : 0);
        link.delayNanos = 0;
        boolean mayBeLost = between.loss() > 0 && !lossless && message.canBeDropped();
        boolean lost = mayBeLost && unit(Mix64.mix(bits)) < between.loss();
        message.dueNanos = context.nowNanos() + nanos + (lost ? Latency.RETRANSMISSION_MICROS * NANOS_PER_MICRO : 0);
        return !lost;
    }

    /** Records an exchange with a service, and returns the nanoseconds by which a fault delays it. */
    private long beginCall(Pending call) {
        usesServices = true;
        long nanos = call.caller().slowCallNanos;
        call.caller().slowCallNanos = 0;
        if (nanos > 0) {
            call.caller().hitUntil(context.nowNanos() + nanos);
        }
        return nanos + slowPeers.delayNanos(call);
    }

    /** Returns how long a timer's code waits for a thread. */
    long latenessNanos(Timer timer) {
        Node node = timer.owner().requireNode();
        return waitNanos(timer, link(node, node));
    }

    /** Returns the time at which a message, timer or task that is ready now gets to run. */
    long turnNanos(Pending pending) {
        Node node = pending.receiver().requireNode();
        Link link = link(node, node);
        long now = context.nowNanos();
        long nanos = link.delayNanos;
        link.delayNanos = 0;
        if (pending.isServiceExchange()) {
            nanos += latency(link, draw(link)) + beginCall(pending);
        } else if (pending instanceof Resumption code) {
            nanos += code.lengthNanos > 0 ? code.lengthNanos : SimulatedTime.preemptionNanos(seed, code.location);
        } else {
            nanos += queueForThread(pending, link);
        }
        return now + nanos;
    }

    /** Records that a step waits for a thread of its node, and returns the wait in nanoseconds. */
    private long queueForThread(Pending pending, Link link) {
        Node node = pending.receiver().requireNode();
        long now = context.nowNanos();
        if (now > node.busyUntilNanos) {
            node.busySinceNanos = now;
        }
        long wait = waitNanos(pending, link);
        if (now - node.busySinceNanos > SimulatedTime.STALL_NANOS) {
            // Otherwise, the waits in a long chain of steps would add up to more than an ordinary stall.
            wait /= BUSY_SPEED_UP;
        }
        node.busyUntilNanos = Math.max(node.busyUntilNanos, now + wait);
        return wait;
    }

    /** Returns the wait for a thread, in nanoseconds. An actor's messages and tasks have separate priorities. */
    private long waitNanos(Pending pending, Link link) {
        long priority = Mix64.mix(seed, pending.receiver().name().hashCode() + (pending instanceof Task ? 1 : 0));
        double typical = slowestMicros / (1 << (priority >>> 1) % OCTAVES);
        double unit = unit(draw(link));
        return (long) Math.ceil(typical * (0.25 + 2 * unit * unit)) * NANOS_PER_MICRO;
    }

    private Link link(@Nullable Node from, Node to) {
        int index = (from == null ? ends - 1 : from.index()) * ends + to.index();
        if (links[index] == null) {
            links[index] = drawLink(from, to);
        }
        return links[index];
    }

    /** Draws the latencies of a link. They do not depend on the number of nodes. */
    private Link drawLink(@Nullable Node from, Node to) {
        Latency latency = from == to ? TO_SERVICE : between;
        Link link = new Link();
        link.seed = Mix64.mix(Mix64.mix(seed, from == null ? -1 : from.index()), to.index());
        Rng rng = new Rng(link.seed);
        link.least = rng.nextLogUniform(latency.leastMicros(), latency.mostMicros());
        link.range = rng.nextLogUniform(link.least, latency.mostMicros()) - link.least;
        return link;
    }

    /**
     * Returns a hash of the link's seed, the current time, and the message's position among those sent at that time.
     */
    private long draw(Link link) {
        long now = context.nowNanos();
        link.position = now == link.lastNanos ? link.position + 1 : 0;
        link.lastNanos = now;
        return Mix64.mix(Mix64.mix(link.seed, now) + link.position);
    }

    /** Returns a latency in nanoseconds, rounded up to whole microseconds. High latencies are rare. */
    private static long latency(Link link, long bits) {
        double unit = unit(bits);
        return (long) Math.ceil(link.least + link.range * unit * unit * unit) * NANOS_PER_MICRO;
    }

    private static double unit(long bits) {
        return (bits >>> 11) * 0x1.0p-53;
    }
}
