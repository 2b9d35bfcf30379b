package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.Effect;
import dev.heddle.harness.world.ServerFaults;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.WorldOptions;
import dev.heddle.harness.world.delivery.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A helper that draws a strategy's faults so that servers get their {@linkplain ServerFaults#share share}.
 *
 * <p>For each move, a draw decides whether its next fault hits the servers or the application. That decision stands
 * until such a fault is possible. The servers' fraction therefore does not grow with the number of servers, with the
 * number of their steps, or while the application is down.
 */
final class FaultTurns {
    private final Rng rng;
    private final boolean allowsPowerLoss;
    /** True for the moves whose next fault hits the servers. */
    private final Map<Move, Boolean> serversNext = new HashMap<>();

    FaultTurns(FuzzSettings settings, Rng rng) {
        allowsPowerLoss = settings.allows(Crash.LOSE_POWER.name());
        this.rng = rng;
    }

    /**
     * Returns an action for a fault move, followed by any simultaneous actions. Returns an empty list if
     * no action is possible.
     *
     * @param count the result of {@link Move#count}
     */
    List<Action> draw(Move move, int count, World world) {
        if (count == 0) {
            return List.of();
        }
        boolean divided = !(move instanceof Move.Repair) && hasServer(world.nodes());
        Action first = divided ? inTurn(move, count, world) : move.at(world, rng.nextInt(count), rng);
        if (first == null) {
            return List.of();
        }
        List<Action> actions = new ArrayList<>(move.atOnce(world, first, rng));
        actions.removeIf(other -> hitsClient(other, world));
        if (divided && !mayHitBothSides(first, world)) {
            actions.removeIf(other -> hitsServers(other, world) != hitsServers(first, world));
        }
        actions.add(0, first);
        if (!allowsPowerLoss) {
            // An outage does not know the user's weights.
            actions.replaceAll(action -> action instanceof Crash crash ? new Crash(crash.node()) : action);
        }
        world.history().choseFault(move.name());
        return actions;
    }

    /** A server outage may include the application unless that is exempt from faults, but not the other way round. */
    private static boolean mayHitBothSides(Action first, World world) {
        return hitsServers(first, world) && share(world.options()) != 1;
    }

    private static boolean hasServer(List<Node> nodes) {
        for (Node node : nodes) {
            if (node.isServer()) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Action inTurn(Move move, int count, World world) {
        boolean servers = serversNext.computeIfAbsent(move, key -> rng.chance(share(world.options())));
        Action other = null;
        for (int draws = Profile.DRAWS_PER_ACTION * count; draws > 0; draws--) {
            Action action = move.at(world, rng.nextInt(count), rng);
            if (action == null || hitsClient(action, world)) {
                continue;
            }
            if (hitsServers(action, world) == servers) {
                serversNext.remove(move);
                return action;
            }
            other = action;
        }
        // Fall back to the application instead of waiting, because some faults never hit servers.
        return servers && share(world.options()) < 1 ? other : null;
    }

    /** Returns true for a fault on a client's own machine, which says nothing about the application. */
    private static boolean hitsClient(Action action, World world) {
        return action instanceof Event.External fault && fault.nodes().size() == 1
                && world.requireNode(fault.nodes().get(0)).isClient();
    }

    private static boolean hitsServers(Action action, World world) {
        return action instanceof Effect effect && effect.hitsServers(world);
    }

    private static double share(WorldOptions options) {
        return options.serverFaults().share();
    }
}
