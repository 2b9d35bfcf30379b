package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.fault.NetworkFault;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Network;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.host.Impairment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The source of {@linkplain Impairment impairments}: just before packets arrive, and at random times on open
 * connections.
 *
 * <p>Packets are grouped by their link and their text, so that polls are hit no more often than the packets that a
 * command causes.
 */
final class AtPackets implements PerturbationSource {
    private final Supplier<List<Impairment>> allowed;
    private final Rng rng;
    private final Map<List<String>, Integer> packetsByKind = new HashMap<>();
    private List<Impairment> lastAllowed;
    private List<Impairment> subset;
    private double rate;
    private @Nullable Packet previous;
    private boolean planned;

    /** Creates a source that uses a random subset of the given impairments. */
    AtPackets(List<Impairment> allowed, double rate, Rng rng) {
        this(() -> allowed, rate, rng);
    }

    /** Creates a source that draws a new subset whenever the allowed impairments change. */
    AtPackets(Supplier<List<Impairment>> allowed, double rate, Rng rng) {
        this.allowed = allowed;
        this.rate = rate;
        this.rng = rng;
        lastAllowed = allowed.get();
        subset = rng.subset(lastAllowed);
    }

    private List<Impairment> impairments() {
        List<Impairment> current = allowed.get();
        if (!current.equals(lastAllowed)) {
            lastAllowed = current;
            subset = rng.subset(current);
        }
        return subset;
    }

    @Override
    public void plan(World world, Agenda agenda) {
        if (!planned && world.time().next() != null) {
            planned = true;
            agenda.add(Agenda.later(world.nowNanos(), Profile.PERIOD_NANOS.next(rng)), () -> {
                planned = false;
                return inTurn(onOpenConnections(world.network()), world);
            });
        }
        if (world.time().next() instanceof Packet packet && agenda.hasRoom()) {
            NetworkFault fault = at(packet, world);
            if (fault != null) {
                agenda.addBeforeNextStep(() -> inTurn(fault, world));
            }
        }
    }

    /** Returns a fault for the packet that arrives next, or null. Each packet gets one chance. */
    @Nullable
    NetworkFault at(Packet packet, World world) {
        if (packet == previous) {
            return null;
        }
        previous = packet;
        List<Impairment> impairments = impairments();
        if (impairments.isEmpty()) {
            return null;
        }
        List<Impairment> fitting = impairments.stream().filter(packet::isSubjectTo).toList();
        int seen = packetsByKind.merge(
                List.of(packet.source().name(), packet.destination().name(), packet.text()), 1, Integer::sum);
        if (fitting.isEmpty() || !rng.chance(rate * Math.min(1, (1.0 + world.clients().size()) / seen))) {
            return null;
        }
        rate *= Profile.DECAY;
        return NetworkFault.at(packet, rng.pick(fitting), rng);
    }

    /** Returns an {@linkplain Impairment#isImmediate immediate} fault on some open connections, or null. */
    private @Nullable NetworkFault onOpenConnections(Network network) {
        List<NetworkFault> possible = impairments().stream().filter(Impairment::isImmediate)
                .flatMap(impairment -> network.impairments().flows(impairment).stream()
                        .map(flow -> new NetworkFault(impairment, flow.client().name(), flow.server().name(), 0, 1)))
                .distinct().toList();
        return possible.isEmpty() ? null : rng.pick(possible);
    }

    /** Returns the fault, if any. Keeps a fault on servers with a probability equal to the server fault fraction. */
    private List<NetworkFault> inTurn(@Nullable NetworkFault fault, World world) {
        if (fault == null) {
            return List.of();
        }
        double share = world.options().serverFaults().share();
        boolean betweenServers = fault.nodes().stream().allMatch(name -> world.requireNode(name).isBlackBox());
        boolean hitsServers = betweenServers || fault.hitsServers(world);
        if (hitsServers ? !rng.chance(share) : share == 1) {
            return List.of();
        }
        world.history().choseFault(fault.impairment().id());
        return List.of(fault);
    }
}
