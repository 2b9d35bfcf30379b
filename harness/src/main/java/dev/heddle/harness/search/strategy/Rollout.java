package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.fault.Shutdown.Upgrade;
import dev.heddle.harness.inject.fault.Surge;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.host.AppVersion;
import dev.heddle.harness.world.host.NodeProcess;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The source of upgrades, which replace the nodes one at a time in random order. Like an orchestrator, it proceeds only
 * when all running nodes are serving again. Some rollouts are rolled back, midway or after the last node. With a
 * {@link Surge}, the first step adds a node.
 */
final class Rollout implements PerturbationSource {
    private final FuzzSettings settings;
    private final FaultSelector selector;
    private final CommandMove commands;
    private final Rng rng;
    private final boolean turnsBack;

    /** The direction of the next step. */
    private Move move = Upgrade.FORWARD;
    private State state = State.BETWEEN_STEPS;

    private enum State {
        BETWEEN_STEPS, STEP_PLANNED, OVER
    }

    Rollout(FuzzSettings settings, FaultSelector selector, CommandMove commands, Rng rng) {
        this.selector = selector;
        this.commands = commands;
        this.settings = settings;
        this.rng = rng;
        turnsBack = rng.chance(Profile.RARELY) && settings.allows(Upgrade.BACK.name());
    }

    /** Returns true if upgrades are enabled, and a node has two versions. */
    static boolean isPossible(List<Node> nodes, FuzzSettings settings) {
        return settings.faults().contains(Upgrade.KIND) && settings.allows(Upgrade.FORWARD.name())
                && nodes.stream().anyMatch(node -> node.deployed() != AppVersion.ONLY);
    }

    @Override
    public void plan(World world, Agenda agenda) {
        if (state != State.BETWEEN_STEPS || !allServe(world.nodes())) {
            return;
        }
        state = State.STEP_PLANNED;
        double gapNanos = world.nodes().stream().anyMatch(node -> node.incarnation() > 1)
                ? settings.rolloutGap().toNanos() + Profile.MOMENT_NANOS.next(rng)
                : Profile.PERIOD_NANOS.next(rng) / 2;
        // The round's other commands are often used up before both versions run.
        for (int i = 0; i < Profile.MAX_BURST && settings.allowsExtraCommands(); i++) {
            agenda.add(Agenda.later(world.nowNanos(), rng.nextDouble() * gapNanos), () -> commands.extra(world, rng));
        }
        agenda.add(Agenda.later(world.nowNanos(), gapNanos), () -> {
            state = State.BETWEEN_STEPS;
            if (!selector.select(world).includes(move)) {
                state = State.OVER;
                return List.of();
            }
            if (move.count(world) == 0 && settings.allows(Upgrade.BACK.name())) {
                // An earlier round already upgraded all nodes.
                move = Upgrade.BACK;
            }
            return allServe(world.nodes()) && move.count(world) > 0 ? nextActions(world) : List.of();
        });
    }

    private static boolean allServe(List<Node> nodes) {
        return nodes.stream().filter(node -> node.up() && node.deployed() != AppVersion.ONLY).allMatch(
                node -> node.version() == node.deployed() &&
                        node.handle() instanceof NodeProcess process && process.isServing());
    }

    private List<Action> nextActions(World world) {
        List<Action> surge = settings.enables(Surge.MOVE.name()) ? Surge.begin(world) : List.of();
        if (surge.isEmpty()) {
            return List.of(step(world));
        }
        world.history().choseFault(Surge.MOVE.name());
        return surge;
    }

    private @Nullable Action step(World world) {
        int left = move.count(world);
        Action action = move.at(world, rng.nextInt(left), rng);
        world.history().choseFault(move.name());
        if (settings.rolloutGap().toSeconds() > 0) {
            world.port().remark(new Remark(Remark.Topic.SOUGHT, "rollouts that replace the next node after less than "
                    + settings.rolloutGap().toSeconds() + " s (see the rolloutGap setting)"));
        }
        if (turnsBack && move == Upgrade.FORWARD && rng.nextInt(left) == 0) {
            move = Upgrade.BACK;
        } else if (left == 1) {
            state = State.OVER;
        }
        return action;
    }
}
