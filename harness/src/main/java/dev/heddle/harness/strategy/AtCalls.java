package dev.heddle.harness.strategy;

import dev.heddle.harness.delivery.Message;
import dev.heddle.harness.delivery.Pending;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.Intervention;
import dev.heddle.harness.external.Command;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.fault.Move;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.replay.ExternalAction;
import dev.heddle.harness.workload.Workload;
import dev.heddle.harness.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A strategy that injects faults between the calls that the application makes to services and servers while it handles
 * commands.
 *
 * <p>A handler that writes twice is vulnerable for the millisecond between the writes, which independently timed faults
 * miss. Most calls are polls and heartbeats, so calls are grouped by their text, and a frequent call is hit no more
 * often than a call made once per command (compare the failure IDs of Gunawi et al., NSDI 2011). A call that was
 * delayed often gets a second fault just before it completes, when other work has overtaken it.
 */
public final class AtCalls implements Strategy {
    /** The fraction of rounds that target calls. */
    private static final double SHARE = 0.6;
    /** Each such round draws the probability of a fault at a call from this range. */
    private static final LogUniform RATE = new LogUniform(0.03, 0.3);
    /** The factor by which each fault lowers that probability, so that the system still makes progress. */
    private static final double DECAY = 0.6;
    private static final double SECOND_FAULT = 0.7;
    /**
     * Server messages have no distinctive text, so this many messages after each command are attributed to that
     * command.
     */
    private static final int MESSAGES_PER_COMMAND = 16;
    private static final LogUniform DOWN_NANOS = new LogUniform(1e8, 1e10);

    private final Strategy rest;
    private final WithEnd end;
    private final FuzzSettings settings;
    private final Rng rng;
    private final Map<String, Integer> callsByText = new HashMap<>();
    /** The calls that were hit by a fault and may still be in flight. */
    private final Set<Pending> disturbed = new HashSet<>();
    private double rate;
    private int commands;
    private int messagesLeft;
    /** The call that was next when the last choice was made. */
    private Pending previous;
    /** The restart of the node that this strategy crashed, or null. */
    private ExternalAction restart;
    private long restartNanos;

    private AtCalls(Strategy rest, WithEnd end, FuzzSettings settings, Rng rng) {
        this.rest = rest;
        this.end = end;
        this.settings = settings;
        this.rng = rng;
        rate = RATE.next(rng);
        commands = settings.workload() == Workload.NONE ? 1 : 0;
    }

    /**
     * Returns the strategy for a round in simulated time, often the given strategy unchanged.
     *
     * @param end the part of that strategy that ends its interventions
     */
    public static Strategy sometimes(Strategy strategy, WithEnd end, FuzzSettings settings, Rng rng) {
        return rng.chance(SHARE) ? new AtCalls(strategy, end, settings, rng) : strategy;
    }

    @Override
    public Action choose(World world) {
        Action other = rest.choose(world);
        if (other instanceof Intervention timed && timed.action() instanceof Command) {
            commands++;
            messagesLeft = MESSAGES_PER_COMMAND;
        }
        long dueNanos = world.time().nextNanos();
        // Override the other strategy only if it chose the next due event, which it will choose again. A command or a
        // fault would be lost.
        if (!(other instanceof Pending next) || dueNanos == world.nowNanos() || end.isOver(world)) {
            return other;
        }
        ExternalAction own = restart != null ? dueRestart(dueNanos) : strikes(next) ? fault(next, world) : null;
        previous = next;
        return own != null && own.possible(world) ? world.time().between(world.nowNanos(), dueNanos, own) : other;
    }

    private ExternalAction dueRestart(long untilNanos) {
        if (restartNanos >= untilNanos || !settings.restarts()) {
            return null;
        }
        ExternalAction due = restart;
        restart = null;
        return due;
    }

    private boolean strikes(Pending next) {
        if (next == previous || next.caller().isServer()) {
            return false;
        } else if (next.isServiceExchange()) {
            double ofCommands = Math.min(1, (double) commands / callsByText.merge(next.text(), 1, Integer::sum));
            return rng.chance(disturbed.contains(next) ? SECOND_FAULT : rate * ofCommands * ofCommands);
        }
        return next instanceof Message message && message.from().isOnServer() && !message.from().node().isService()
                && messagesLeft-- > 0 && rng.chance(rate);
    }

    /** Draws one of the enabled faults that can hit a call. Returns null if there is none. */
    private ExternalAction fault(Pending call, World world) {
        List<Move> moves = new ArrayList<>(Faults.ALL.stream().filter(settings.faults()::contains)
                .flatMap(kind -> kind.moves().stream()).filter(move -> settings.allows(move.name())).toList());
        while (!moves.isEmpty() && world.options().serverFaults().share() < 1) {
            Move move = moves.remove(rng.nextInt(moves.size()));
            ExternalAction fault = move.before(call, rng);
            if (fault != null && move.count(world) > 0 && fault.possible(world)) {
                world.history().choseFault(move.name());
                disturbed.add(call);
                rate *= DECAY;
                restart = fault.repair();
                restartNanos = world.nowNanos() + (long) DOWN_NANOS.next(rng);
                return fault;
            }
        }
        return null;
    }
}
