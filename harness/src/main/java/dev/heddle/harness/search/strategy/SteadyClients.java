package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.support.random.LogUniform;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The source of commands that keep arriving until the round ends, and that cluster around its changes.
 *
 * <p>If a system reacts slowly, {@link AtGaps} has only a few dozen turns in a round, which commands share with all
 * faults. Few requests would then be under way at a fault, or meet a system that is still reacting to it.
 */
final class SteadyClients implements PerturbationSource {
    static final int MAX_ENDLESS_COMMANDS = 600;

    /** The number of commands that a round of the full length gets at random times. Bursts get as many again. */
    private static final LogUniform ENDLESS_COMMANDS = new LogUniform(30, MAX_ENDLESS_COMMANDS / 2.0);
    private static final LogUniform SESSIONS = new LogUniform(20, Profile.MAX_COMMANDS);
    private static final int MIN_OPEN_SESSIONS = 2;
    private static final int MAX_OPEN_SESSIONS = 8;

    private final World world;
    private final CommandMove commands;
    private final ClientProgress progress;
    private final Rng rng;
    private final int maxOpenSessions;
    private final double meanGapNanos;
    private final double burstRate;
    /** True if the system runs too few executions for commands and faults to coincide by chance. */
    private final boolean hasRounds;
    private boolean hasBegun;

    SteadyClients(RoundContext round, Rng rng) {
        this.rng = rng;
        world = round.world();
        commands = round.commands();
        progress = round.progress();
        hasRounds = round.bounds().limits().rounds() > 1 && round.settings().sendsCommands();
        maxOpenSessions = rng.nextBetween(MIN_OPEN_SESSIONS, MAX_OPEN_SESSIONS);
        burstRate = rng.nextDouble();
        int steady = drawNumberOfCommands(round.settings());
        meanGapNanos = (double) round.bounds().limits().nanos() / Math.max(1, steady);
    }

    /** Raises the round's allowance of commands if that is only a default. Returns the number for random times. */
    private int drawNumberOfCommands(FuzzSettings settings) {
        int limit = settings.commandLimit();
        boolean hasSessions = world.nodes().stream().anyMatch(Node::isClient);
        if (settings.workload().isEndless()) {
            commands.allow(Math.min(limit, 2 * (int) ENDLESS_COMMANDS.next(rng)));
        } else if (hasSessions && limit > settings.commands() && VictimChoice.replicas(world).size() > 1) {
            commands.allow(Math.min(limit, (int) SESSIONS.next(rng)));
        }
        // The others are for the bursts, and for the other sources.
        return (commands.left() + 1) / 2;
    }

    @Override
    public void plan(World any, Agenda agenda) {
        progress.update();
        if (!hasBegun) {
            hasBegun = true;
            // A system that is still forming is as fragile as one that has just had a fault.
            for (int left = rng.nextBetween(0, Math.min(commands.left() / 4, 2 * Profile.MAX_BURST)); left > 0;
                    left--) {
                agenda.add(Agenda.later(world.nowNanos(), Profile.MOMENT_NANOS.next(rng)), () -> send(null));
            }
            planNext(agenda, world.nowNanos());
        }
    }

    private void planNext(Agenda agenda, long fromNanos) {
        long nanos = Agenda.later(fromNanos, Profile.MOMENT_NANOS.quantile(0) + 2 * meanGapNanos * rng.nextDouble());
        agenda.add(nanos, () -> {
            if (commands.left() > 0) {
                planNext(agenda, nanos);
            }
            return send(null);
        });
    }

    /** Plans a few commands shortly before and after a change, mostly for the given node. */
    void surround(long nanos, @Nullable Node node, Agenda agenda) {
        if (!(hasBegun || hasRounds) || !rng.chance(burstRate)) {
            return;
        }
        for (int left = rng.nextBetween(1, Profile.MAX_BURST); left > 0; left--) {
            double offsetNanos = Profile.MOMENT_NANOS.next(rng) * (rng.chance(Profile.RARELY) ? -1 : 1);
            agenda.add(Agenda.later(nanos, offsetNanos), () -> send(node));
        }
    }

    /** @param node the preferred receiver, or null for the leader */
    private List<Action> send(@Nullable Node node) {
        if (progress.openSessions() >= maxOpenSessions) {
            return List.of();
        }
        List<Node> leaders = world.leadership().leaders();
        if (node != null && rng.chance(Profile.MOSTLY)) {
            return commands.nextNear(node, world, rng);
        }
        // Real clients follow redirects, so a leader gets more than its share.
        boolean findsLeader = !leaders.isEmpty() && rng.chance(Profile.OFTEN);
        return findsLeader ? commands.nextNear(leaders.get(0), world, rng) : commands.next(world, rng);
    }
}
