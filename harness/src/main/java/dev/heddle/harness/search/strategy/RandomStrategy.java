package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.search.interleaving.Scheduler;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Channel;
import dev.heddle.harness.world.delivery.Network;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.thread.ChoicePoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A strategy that starts every node, then makes a weighted choice of a {@link Move} and picks one of its actions. */
public final class RandomStrategy implements Strategy {
    private final Rng rng;
    private final FaultTurns turns;
    private final CommandMove commands;
    private final Mix mix;
    private final Function<World, FaultSelector.Selection> selector;
    private FaultSelector.Selection selection = FaultSelector.Selection.ALL;
    /** The moves that are possible with the current selection of faults. */
    private Mix.Weighted[] moves = {};
    /** The weight of each move if it is possible now, otherwise 0. */
    private double[] chances = {};
    /** The number of currently possible actions for each move. */
    private int[] counts = {};
    private boolean hasChosen;
    /** The remaining actions that happen at the same instant. */
    private final Deque<Action> atOnce = new ArrayDeque<>();
    private int booted;

    /** The scheduler that orders messages, or null for a random walk. */
    private @Nullable Scheduler order;
    private final List<ChoicePoint> deliverable = new ArrayList<>();

    /** The use of the moves that only let time pass. */
    private enum Waiting {
        ALLOWED, EXCLUDED
    }

    /** Creates a strategy for an execution of full size. */
    public RandomStrategy(FuzzSettings settings, Rng rng) {
        this(settings, Profile.MAX_COMMANDS, world -> FaultSelector.Selection.ALL, rng);
    }

    RandomStrategy(FuzzSettings settings, int maxCommands, Function<World, FaultSelector.Selection> selector, Rng rng) {
        this.selector = selector;
        this.rng = rng;
        turns = new FaultTurns(settings, rng);
        commands = new CommandMove(settings.workload(), settings.clients());
        mix = Mix.draw(rng, commands, settings);
        commands.allow(settings.limitsCommands() ? settings.commands() : Math.max(1, rng.nextInt(maxCommands + 1)));
    }

    CommandMove commands() {
        return commands;
    }

    void orderMessagesBy(Scheduler scheduler) {
        order = scheduler;
    }

    @Override
    public @Nullable Action choose(World world) {
        updateMoves(world);
        if (!atOnce.isEmpty()) {
            return atOnce.remove();
        }
        while (booted < world.size()) {
            Node node = world.nodes().get(booted++);
            if (node.incarnation() == 0 && !node.reserved()) {
                return new Boot(node.name());
            }
        }
        return drawAction(world, Waiting.ALLOWED);
    }

    /** Returns simultaneous actions for a system that has started, or an empty list if none is possible. */
    List<Action> drawAny(World world) {
        return draw(world, Waiting.ALLOWED);
    }

    /** Like {@link #drawAny}, but never just lets time pass. */
    List<Action> drawCommandOrFault(World world) {
        return draw(world, Waiting.EXCLUDED);
    }

    private List<Action> draw(World world, Waiting waiting) {
        updateMoves(world);
        List<Action> actions = new ArrayList<>();
        for (Action action = drawAction(world, waiting); action != null; action = atOnce.poll()) {
            actions.add(action);
        }
        return actions;
    }

    private @Nullable Action drawAction(World world, Waiting waiting) {
        weigh(world);
        for (int drawn = drawMove(); drawn >= 0; drawn = drawMove()) {
            Move move = moves[drawn].move();
            Action action = null;
            if (moves[drawn].fault()) {
                atOnce.addAll(turns.draw(move, counts[drawn], world));
                action = atOnce.poll();
            } else if (waiting == Waiting.ALLOWED || move instanceof CommandMove) {
                action = move.at(world, index(move, counts[drawn], world.network()), rng);
            }
            if (action != null) {
                return action;
            }
            chances[drawn] = 0;
        }
        return null;
    }

    private void updateMoves(World world) {
        boolean first = !hasChosen;
        FaultSelector.Selection current = selector.apply(world);
        if (!first && current.equals(selection)) {
            return;
        }
        hasChosen = true;
        selection = current;
        moves = mix.moves(selection).stream().filter(each -> Moves.exists(each.move(), world))
                .toArray(Mix.Weighted[]::new);
        chances = new double[moves.length];
        counts = new int[moves.length];
        // The debugger starts strategies in the middle of an execution.
        if (first && world.deliveries() == 0) {
            Stream.of(moves).map(Mix.Weighted::move).filter(selection::includes)
                    .flatMap(move -> move.beforeBoot(world, rng).stream()).distinct().forEach(atOnce::add);
        }
    }

    private int index(Move move, int count, Network network) {
        if (move != Moves.DELIVER || order == null) {
            return rng.nextInt(count);
        }
        deliverable.clear();
        for (int c = 0; c < network.activeCount(); c++) {
            Channel channel = network.active(c);
            for (int i = 0; i < channel.choices(); i++) {
                deliverable.add(channel.get(i).choicePoint());
            }
        }
        return deliverable.indexOf(order.choose(deliverable));
    }

    private void weigh(World world) {
        boolean busy = false;
        for (int i = 0; i < moves.length; i++) {
            counts[i] = Moves.count(moves[i].move(), world);
            boolean possible = counts[i] > 0;
            chances[i] = possible ? moves[i].weight() : 0;
            busy |= possible && !moves[i].fault();
        }
        if (!busy) {
            disableWhileBusyMoves();
        }
    }

    /** Disables the moves that {@linkplain Move.WhileBusy need a busy system} for this step. */
    private void disableWhileBusyMoves() {
        for (int i = 0; i < moves.length; i++) {
            if (moves[i].move() instanceof Move.WhileBusy) {
                chances[i] = 0;
            }
        }
    }

    /** Draws a move by its weight. Returns its index, or -1 if none is possible. */
    private int drawMove() {
        double total = 0;
        for (double chance : chances) {
            total += chance;
        }
        if (total == 0) {
            return -1;
        }
        double point = rng.nextDouble() * total;
        int chosen = -1;
        for (int i = 0; i < chances.length; i++) {
            if (chances[i] > 0) {
                chosen = i;
                point -= chances[i];
                if (point < 0) {
                    break;
                }
            }
        }
        return chosen;
    }
}
