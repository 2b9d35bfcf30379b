package dev.heddle.harness.strategy;

import dev.heddle.harness.delivery.Impairments;
import dev.heddle.harness.delivery.Packet;
import dev.heddle.harness.fault.NetworkFault;
import dev.heddle.harness.host.Impairment;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The random choice of impairments for one execution.
 *
 * <p>Each execution uses only some of the impairments (swarm testing; Groce et al., ISSTA 2012). Packets are grouped by
 * their link and their text, so that polls are hit no more often than the packets that a command causes.
 */
final class ImpairmentDraws {
    /** Each execution draws the probability of an impairment at a packet from this range. */
    private static final LogUniform RATE = new LogUniform(0.03, 0.6);
    /** The factor by which each impairment lowers that probability, so that the system still makes progress. */
    private static final double DECAY = 0.7;

    private final List<Impairment> impairments;
    private final Rng rng;
    private final Map<List<String>, Integer> packetsByKind = new HashMap<>();
    private double rate;
    private Packet previous;

    /** @param allowed the impairments that may happen */
    ImpairmentDraws(List<Impairment> allowed, Rng rng) {
        this.rng = rng;
        impairments = new ArrayList<>(allowed);
        for (int absent = allowed.isEmpty() ? 0 : rng.nextInt(allowed.size()); absent > 0; absent--) {
            impairments.remove(rng.nextInt(impairments.size()));
        }
        rate = RATE.next(rng);
    }

    /** Returns a fault for the packet that arrives next, or null. Each packet gets one chance. */
    NetworkFault at(Packet packet, World world) {
        if (packet == previous) {
            return null;
        }
        previous = packet;
        List<Impairment> fitting = impairments.stream().filter(packet::isSubjectTo).toList();
        int seen = packetsByKind.merge(
                List.of(packet.source().name(), packet.destination().name(), packet.text()), 1, Integer::sum);
        if (fitting.isEmpty() || !rng.chance(rate * Math.min(1, (1.0 + world.clients().size()) / seen))) {
            return null;
        }
        rate *= DECAY;
        return NetworkFault.at(packet, any(fitting), rng);
    }

    /** Returns an {@linkplain Impairment#isImmediate immediate} fault on some open connections, or null. */
    NetworkFault ofOpenConnections(World world) {
        List<NetworkFault> possible = new ArrayList<>();
        for (Impairment impairment : impairments.stream().filter(Impairment::isImmediate).toList()) {
            for (Impairments.Flow flow : world.network().impairments().flows(impairment)) {
                possible.add(new NetworkFault(impairment, flow.client().name(), flow.server().name(), 0, 1));
            }
        }
        return possible.isEmpty() ? null : any(possible.stream().distinct().toList());
    }

    private <T> T any(List<T> choices) {
        return choices.get(rng.nextInt(choices.size()));
    }
}
