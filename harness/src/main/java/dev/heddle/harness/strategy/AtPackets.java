package dev.heddle.harness.strategy;

import dev.heddle.harness.delivery.Packet;
import dev.heddle.harness.delivery.Pending;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.fault.NetworkFault;
import dev.heddle.harness.host.Impairment;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.World;
import java.util.List;

/**
 * A strategy that adds {@linkplain Impairment impairments} just before packets arrive, and at random times to open
 * connections.
 */
public final class AtPackets implements Strategy {
    /**
     * The fraction of rounds with ordinary impairments, and the fraction of rounds with faults that also get the other
     * impairments.
     */
    private static final double ORDINARY_SHARE = 0.4;
    private static final double FAULTS_SHARE = 0.7;
    /** The time between two faults on open connections. */
    private static final LogUniform GAP_NANOS = new LogUniform(2e9, 9e10);

    private final Strategy rest;
    private final WithEnd end;
    private final ImpairmentDraws draws;
    private final Rng rng;
    /** The time of the next fault on open connections, measured from when the system became ready. */
    private long immediateNanos;

    private AtPackets(Strategy rest, WithEnd end, List<Impairment> impairments, Rng rng) {
        this.rest = rest;
        this.end = end;
        this.rng = rng;
        draws = new ImpairmentDraws(impairments, rng);
        immediateNanos = (long) GAP_NANOS.next(rng);
    }

    /**
     * Returns the strategy for a round in a process scenario. It often adds ordinary impairments, which do not count as
     * faults.
     *
     * @param end the part of that strategy that ends its interventions
     */
    public static Strategy ordinary(Strategy strategy, WithEnd end, FuzzSettings settings, Rng rng) {
        return sometimes(ORDINARY_SHARE, strategy, end, allowed(NetworkFault.ORDINARY, settings), rng);
    }

    /** Like {@link #ordinary}, for the impairments of the enabled faults. */
    public static Strategy faults(Strategy strategy, WithEnd end, FuzzSettings settings, Rng rng) {
        List<Impairment> tolerated = Faults.ALL.stream().filter(settings.faults()::contains)
                .flatMap(kind -> kind.impairments().stream()).toList();
        return sometimes(FAULTS_SHARE, strategy, end, allowed(tolerated, settings), rng);
    }

    private static List<Impairment> allowed(List<Impairment> impairments, FuzzSettings settings) {
        return impairments.stream().filter(impairment -> settings.allows(impairment.id())).toList();
    }

    private static Strategy sometimes(double share, Strategy rest, WithEnd end, List<Impairment> some, Rng rng) {
        return !some.isEmpty() && rng.chance(share) ? new AtPackets(rest, end, some, rng) : rest;
    }

    @Override
    public Action choose(World world) {
        Action other = rest.choose(world);
        long dueNanos = world.time().nextNanos();
        // Override the other strategy only if it chose the next due event, which it will choose again. A command or a
        // fault would be lost.
        if (!(other instanceof Pending) || dueNanos == world.nowNanos() || end.isOver(world)
                || !world.readiness().reached()) {
            return other;
        }
        long plannedNanos = world.nowNanos() - world.readiness().elapsedNanos() + immediateNanos;
        boolean immediate = plannedNanos < dueNanos && immediateNanos < end.nanos();
        NetworkFault fault = immediate ? draws.ofOpenConnections(world)
                : other instanceof Packet packet ? draws.at(packet, world) : null;
        immediateNanos += immediate ? (long) GAP_NANOS.next(rng) : 0;
        if (fault == null || !isInTurn(fault, world)) {
            return other;
        }
        world.history().choseFault(fault.impairment().id());
        return world.time().between(Math.max(world.nowNanos(), immediate ? plannedNanos : 0), dueNanos, fault);
    }

    /** Accepts a fault on a connection between servers with a probability equal to the server fault fraction. */
    private boolean isInTurn(NetworkFault fault, World world) {
        double share = world.options().serverFaults().share();
        boolean betweenServers = fault.nodes().stream().allMatch(name -> world.node(name).isBlackBox());
        return betweenServers || fault.hitsServers(world) ? rng.chance(share) : share < 1;
    }
}
