package dev.heddle.harness.strategy;

import dev.heddle.harness.event.Action;
import dev.heddle.harness.event.Intervention;
import dev.heddle.harness.external.Settle;
import dev.heddle.harness.fault.Move;
import dev.heddle.harness.fault.Shutdown.Upgrade;
import dev.heddle.harness.host.AppVersion;
import dev.heddle.harness.host.NodeProcess;
import dev.heddle.harness.random.LogUniform;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.World;
import java.util.concurrent.TimeUnit;

/**
 * A strategy that upgrades the nodes one at a time in random order, and leaves commands and other faults to another
 * strategy. Like an orchestrator, it proceeds only when all running nodes are serving again. Some rollouts are rolled
 * back, midway or after the last node.
 */
public final class Rollout implements Strategy {
    /** The minimum time that all nodes must be serving between rollout steps. A passing search reports this limit. */
    public static final int MIN_GAP_SECONDS = 20;

    /** The fraction of executions with a rollout. Some properties are checked only in executions without faults. */
    private static final double SHARE = 0.8;
    /** The fraction of rollouts that are rolled back. */
    private static final double TURNS_BACK = 0.3;
    /** The time for which the old version serves before the first node is replaced. */
    private static final LogUniform FIRST_MILLIS = new LogUniform(2_000, 30_000);
    /**
     * The time for which all nodes are serving before the next node is replaced. With a shorter time, every cluster
     * with a singleton would hit a known Akka defect (docs/bugs-found.md), which the {@code shutdown} fault finds.
     */
    private static final LogUniform GAP_MILLIS = new LogUniform(MIN_GAP_SECONDS * 1_000, 30_000);
    private static final long UNPLANNED = Long.MAX_VALUE;

    private final Strategy rest;
    private final WithEnd end;
    private final Rng rng;
    private final boolean mayRollBack;
    private final boolean turnsBack;
    /** The direction of the next step, or null once the rollout is over. */
    private Move move = Upgrade.FORWARD;
    private long dueNanos = UNPLANNED;

    /**
     * @param rest a strategy in simulated time
     * @param end the part of that strategy that ends its interventions
     */
    public Rollout(Strategy rest, WithEnd end, FuzzSettings settings, Rng rng) {
        this.rest = rest;
        this.end = end;
        this.rng = rng;
        mayRollBack = settings.allows(Upgrade.BACK.name());
        turnsBack = rng.chance(TURNS_BACK) && mayRollBack;
    }

    /** Randomly decides whether an execution has a rollout. Draws nothing unless upgrades are possible and enabled. */
    public static boolean happens(World world, FuzzSettings settings, Rng rng) {
        return settings.faults().contains(Upgrade.KIND) && settings.allows(Upgrade.FORWARD.name())
                && world.nodes().stream().anyMatch(node -> node.deployed() != AppVersion.ONLY) && rng.chance(SHARE);
    }

    @Override
    public Action choose(World world) {
        Action other = rest.choose(world);
        if (move == null || !world.readiness().reached() || world.readiness().booting() || end.isOver(world)) {
            return other;
        }
        long now = world.nowNanos();
        if (dueNanos == UNPLANNED && allServe(world)) {
            LogUniform gaps =
                    world.nodes().stream().anyMatch(node -> node.incarnation() > 1) ? GAP_MILLIS : FIRST_MILLIS;
            dueNanos = TimeUnit.MILLISECONDS.toNanos(TimeUnit.NANOSECONDS.toMillis(now) + (long) gaps.next(rng));
        }
        long at = Math.max(now, dueNanos);
        boolean due = at < world.time().nextNanos() && at - now < end.nanos() - world.readiness().elapsedNanos();
        // Override the other strategy only if it chose the next due event or the end, which it will choose again. A
        // command or a fault would be lost.
        if (!due || other instanceof Intervention timed && !(timed.action() instanceof Settle)) {
            return other;
        }
        dueNanos = UNPLANNED;
        if (move.count(world) == 0 && mayRollBack) {
            // An earlier round already upgraded all nodes.
            move = Upgrade.BACK;
        }
        return allServe(world) && move.count(world) > 0 ? new Intervention(at - World.EPOCH_NANOS, step(world)) : other;
    }

    private static boolean allServe(World world) {
        return world.nodes().stream().filter(node -> node.up() && node.deployed() != AppVersion.ONLY).allMatch(
                node -> node.version() == node.deployed() && ((NodeProcess) node.handle()).isServing());
    }

    private Action step(World world) {
        int left = move.count(world);
        Action action = move.at(world, rng.nextInt(left), rng);
        world.history().choseFault(move.name());
        if (turnsBack && move == Upgrade.FORWARD && rng.nextInt(left) == 0) {
            move = Upgrade.BACK;
        } else if (left == 1) {
            move = null;
        }
        return action;
    }
}
