package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.Initializer;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.SlowTimer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The extension of a round that lets the system's slow timers run after the round's faults.
 *
 * <p>Periodic work such as pruning, rebalancing and passivation usually waits for an age of a few periods, and may have
 * several stages. So the faults are repaired, and the slowest timer that the budget can reach gets several turns.
 * Commands arrive around each firing, when they can race with its work. None arrive in between, so that idle timeouts
 * expire.
 */
final class Overtime implements Strategy {
    private static final long SCAN_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The time before a firing at which its commands are planned. */
    private static final long LEAD_NANOS = (long) Profile.MOMENT_NANOS.quantile(1);
    private static final int MAX_COMMANDS_PER_FIRING = 3;

    private final FuzzSettings settings;
    private final Round.Bounds bounds;
    private final CommandMove commands;
    private final Rng rng;
    private final Set<SlowTimer> aimedAt = new HashSet<>();
    private boolean hasBegun;
    private Agenda agenda;
    private int turns;
    private long beginNanos;
    private long beginSteps;
    private long maxSteps = Long.MAX_VALUE;
    private long scannedNanos;
    private long lastFiringNanos;

    Overtime(FuzzSettings settings, Round.Bounds bounds, CommandMove commands, Rng rng) {
        this.settings = settings;
        this.bounds = bounds;
        this.commands = commands;
        this.rng = rng;
    }

    /** Returns the armed timers that fire too rarely for an ordinary round. */
    static List<SlowTimer> targets(World world, Round.Bounds bounds) {
        return world.slowTimers().stream().filter(timer -> timer.delayNanos() > bounds.reaction().toNanos()
                && timer.delayNanos() <= Profile.MAX_OVERTIME_PERIOD_NANOS).toList();
    }

    /** Returns the next step, or null if the overtime is over. */
    @Override
    public @Nullable Action choose(World world) {
        if (!hasBegun) {
            begin(world);
        }
        if (isUsedUp(world)) {
            return null;
        }
        if (world.time().nextNanos() - scannedNanos >= SCAN_NANOS) {
            scan(world);
        }
        Action next = agenda.next();
        boolean isStep = next == world.time().next();
        return isStep && world.time().nextNanos() > agenda.endNanos() ? null : next;
    }

    @Initializer
    private void begin(World world) {
        hasBegun = true;
        turns = rng.nextBetween(Profile.MIN_OVERTIME_TURNS, Profile.MAX_OVERTIME_TURNS);
        beginNanos = world.nowNanos();
        beginSteps = world.phases().stepsInRound();
        lastFiringNanos = beginNanos;
        agenda = new Agenda(world, Long.MAX_VALUE);
        agenda.add(Agenda.later(beginNanos, SCAN_NANOS), () -> repairs(world));
        if (settings.allowsExtraCommands()) {
            commands.allow(Profile.MAX_COMMANDS);
        } else if (!settings.sendsCommands()) {
            commands.allow(0);
        }
    }

    /** Returns the repairs that the settings allow. The agenda skips the restart of a node that is up. */
    private List<Action> repairs(World world) {
        List<Action> repairs = new ArrayList<>();
        if (settings.allows(PartitionFault.HEAL_MOVE) && world.network().cuts() > world.network().severed()) {
            repairs.add(new PartitionFault.HealAll());
        }
        if (settings.restarts()) {
            world.nodes().forEach(node -> repairs.add(new Recover(node.name())));
        }
        return repairs;
    }

    /** Bounds the cost by a multiple of the steps that a round of the full length has taken. */
    private boolean isUsedUp(World world) {
        long steps = world.phases().stepsInRound();
        if (maxSteps == Long.MAX_VALUE && bounds.limits().timeUsedUp(world.phases())) {
            maxSteps = Math.max(Profile.MIN_OVERTIME_STEPS, Profile.OVERTIME_FACTOR * steps);
        }
        // The round must end before its limit, or it would get no recovery phase.
        return steps >= maxSteps || world.phases().deliveriesInRound() >= bounds.limits().deliveries() / 2;
    }

    /** Decides anew when the overtime ends, and plans the commands for the timers that are about to fire. */
    private void scan(World world) {
        scannedNanos = world.nowNanos();
        double reachNanos = reachNanos(world);
        List<SlowTimer> timers =
                targets(world, bounds).stream().filter(timer -> timer.dueNanos() <= reachNanos).toList();
        long lastTurnNanos = beginNanos + turns * timers.stream().mapToLong(SlowTimer::delayNanos).max().orElse(0);
        double leftNanos = Math.min(lastTurnNanos, reachNanos) - world.nowNanos();
        for (SlowTimer timer : timers) {
            boolean isImminent = timer.dueNanos() - LEAD_NANOS <= world.time().nextNanos();
            if (isImminent && timer.dueNanos() <= lastTurnNanos && !aimedAt.contains(timer)) {
                aimAt(timer, commands.left() / expectedCommands(timers, leftNanos), world);
            }
        }
        agenda.endAt(Math.max(lastTurnNanos, lastFiringNanos) + bounds.reaction().toNanos());
    }

    /** Estimates the time at which the budget will be used up, from the pace so far. */
    private double reachNanos(World world) {
        double steps = world.phases().stepsInRound();
        double nanosPerStep = (double) (world.time().nextNanos() - beginNanos) / (steps - beginSteps + 1);
        return world.time().nextNanos() + (maxSteps - steps) * nanosPerStep;
    }

    /** Estimates the commands that all remaining firings would take, so that the last ones get their share. */
    private static double expectedCommands(List<SlowTimer> timers, double leftNanos) {
        double firings = timers.stream().mapToDouble(timer -> Math.max(1, leftNanos / timer.delayNanos())).sum();
        return firings * (1 + MAX_COMMANDS_PER_FIRING) / 2;
    }

    /** @param share the probability of each command */
    private void aimAt(SlowTimer timer, double share, World world) {
        aimedAt.add(timer);
        lastFiringNanos = Math.max(lastFiringNanos, timer.dueNanos());
        for (int left = rng.nextBetween(1, MAX_COMMANDS_PER_FIRING); left > 0; left--) {
            double offsetNanos = Profile.MOMENT_NANOS.next(rng) * (rng.chance(Profile.OFTEN) ? 1 : -1);
            if (rng.chance(share)) {
                agenda.add(Agenda.later(timer.dueNanos(), offsetNanos), () -> commandFor(timer, world));
            }
        }
    }

    private List<Action> commandFor(SlowTimer timer, World world) {
        if (rng.chance(Profile.MOSTLY)) {
            return commands.nextNear(timer.owner().node(), world, rng);
        }
        return commands.next(world, rng);
    }
}
