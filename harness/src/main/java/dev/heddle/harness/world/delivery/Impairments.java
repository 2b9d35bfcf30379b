package dev.heddle.harness.world.delivery;

import dev.heddle.harness.world.host.Impairment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The impairments that are waiting for a matching packet. Faults add them, and the simulated sockets apply them. */
public final class Impairments {
    /** The operations that faults perform on the simulated sockets. */
    public interface Sockets {
        /** Returns the open connections that an {@linkplain Impairment#isImmediate immediate} impairment can affect. */
        List<? extends Flow> flows(Impairment impairment);

        /** Delivers all delayed bytes. Connections that have stopped forwarding data do not recover. */
        void stopFaults();
    }

    /** An open TCP connection. */
    public interface Flow {
        /** Returns the node that opened the connection. */
        Node client();

        Node server();

        void suffer(Impairment immediate);
    }

    /** An impairment and its amount, in the impairment's {@linkplain Impairment#unit unit}. */
    public record Hit(Impairment impairment, long amount) {}

    private record Link(Node from, Node to) {}

    private static final class Waiting {
        final Hit hit;
        final Link link;
        /** The number of the first packet on the link that can be affected. */
        final int firstPacket;
        /** The end time of a lasting impairment, whose duration counts from the first affected packet. */
        long untilNanos = Long.MAX_VALUE;

        Waiting(Hit hit, Link link, int firstPacket) {
            this.hit = hit;
            this.link = link;
            this.firstPacket = firstPacket;
        }
    }

    private final LongSupplier clock;
    private final List<Waiting> waiting = new ArrayList<>();
    private final Map<Link, Integer> arrivals = new HashMap<>();
    private @Nullable Sockets sockets;
    private List<Impairment> onLoopback = List.of();

    Impairments(LongSupplier clock) {
        this.clock = clock;
    }

    /** Connects the simulated sockets. A target without sockets has no packets. */
    public void connect(Sockets simulated) {
        sockets = simulated;
    }

    /**
     * Sets the impairments allowed within a node, for all executions. If there are any, loopback traffic also travels
     * as packets.
     */
    public void allowOnLoopback(List<Impairment> allowed) {
        onLoopback = allowed;
    }

    public List<Impairment> onLoopback() {
        return onLoopback;
    }

    /** Returns true if the bytes from one node to another travel as packets, and false if they arrive immediately. */
    public boolean reach(@Nullable Node from, @Nullable Node to) {
        return from != null && to != null && (from != to || !onLoopback.isEmpty());
    }

    void clear() {
        waiting.clear();
        arrivals.clear();
    }

    void stopFaults() {
        waiting.clear();
        if (sockets != null) {
            sockets.stopFaults();
        }
    }

    /** See {@link Sockets#flows}. */
    public List<? extends Flow> flows(Impairment impairment) {
        return sockets == null ? List.of() : sockets.flows(impairment);
    }

    /** Returns the number of packets that have arrived from one node at another. */
    public int arrivals(Node from, Node to) {
        return arrivals.getOrDefault(new Link(from, to), 0);
    }

    /**
     * Adds an impairment for the first suitable packet from one node to another.
     *
     * @param packet the position of the first eligible packet, where 1 is the next packet
     * @return a test for whether the impairment affects the step that is about to arrive
     */
    public Predicate<Pending> add(Hit hit, Node from, Node to, int packet) {
        Waiting added = new Waiting(hit, new Link(from, to), arrivals(from, to) + packet);
        waiting.add(added);
        return step -> step instanceof Packet next && next.source() == from && next.destination() == to
                && added.firstPacket <= arrivals(from, to) + 1 && fits(hit, next);
    }

    /** Returns true if an impairment has not affected any packet yet. */
    public boolean hasUnused() {
        return waiting.stream().anyMatch(one -> one.untilNanos == Long.MAX_VALUE);
    }

    /** Counts an arriving packet. Returns the impairment that applies to it, or null. */
    public @Nullable Hit arriving(Packet packet) {
        Link link = new Link(packet.source(), packet.destination());
        int number = arrivals.merge(link, 1, Integer::sum);
        waiting.removeIf(one -> one.untilNanos < clock.getAsLong());
        for (Iterator<Waiting> candidates = waiting.iterator(); candidates.hasNext();) {
            Waiting one = candidates.next();
            if (one.link.equals(link) && one.firstPacket <= number && fits(one.hit, packet)) {
                if (one.hit.impairment != Impairment.HANG) {
                    candidates.remove();
                } else if (one.untilNanos == Long.MAX_VALUE) {
                    one.untilNanos = clock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(one.hit.amount);
                }
                return one.hit;
            }
        }
        return null;
    }

    private static boolean fits(Hit hit, Packet packet) {
        return packet.isSubjectTo(hit.impairment)
                && (hit.impairment.unit() != Impairment.Unit.BYTES || hit.amount < packet.length());
    }
}
