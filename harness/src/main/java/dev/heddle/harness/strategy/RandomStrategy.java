package dev.heddle.harness.strategy;

import dev.heddle.harness.delivery.Node;
import dev.heddle.harness.event.Action;
import dev.heddle.harness.external.Boot;
import dev.heddle.harness.fault.Move;
import dev.heddle.harness.order.DeliveryPolicies;
import dev.heddle.harness.order.DeliveryPolicy;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.workload.CommandMove;
import dev.heddle.harness.world.World;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;

/**
 * A strategy that chooses actions at random: it starts every node, then draws a {@link Move} by its weight. A {@link
 * DeliveryPolicy} chooses the message; actions of other kinds are drawn uniformly.
 */
final class RandomStrategy implements Strategy {
    private final Rng rng;
    private final FaultTurns turns;
    private final DeliveryPolicy order;
    /** The moves that are possible in this execution. */
    private Mix.Weighted[] moves;
    /** The weight of each move if it is possible now, otherwise 0. Null before the first choice. */
    private double[] chances;
    /** The number of currently possible actions for each move. */
    private int[] counts;
    /** The remaining actions that happen at the same instant. */
    private final Deque<Action> atOnce = new ArrayDeque<>();
    private int booted;

    RandomStrategy(FuzzSettings settings, Rng rng, DeliveryPolicies.Kind kind) {
        this.rng = rng;
        turns = new FaultTurns(rng);
        CommandMove commands = new CommandMove(settings.workload(), settings.clients());
        moves = Mix.draw(rng, commands, settings).moves().toArray(Mix.Weighted[]::new);
        commands.allow(settings.commands() >= 0 ? settings.commands() : rng.nextInt(FuzzSettings.MAX_COMMANDS + 1));
        order = kind.inExecution().apply(rng);
    }

    @Override
    public Action choose(World world) {
        if (chances == null) {
            begin(world);
        }
        if (atOnce()) {
            return atOnce.remove();
        }
        while (booted < world.size()) {
            Node node = world.nodes().get(booted++);
            if (node.incarnation() == 0 && !node.reserved()) {
                return new Boot(node.name());
            }
        }
        Action action = null;
        weigh(world);
        int drawn = draw();
        while (drawn >= 0 && action == null) {
            Move move = moves[drawn].move();
            action = moves[drawn].fault()
                    ? fault(move, counts[drawn], world)
                    : move.at(world, location(move, counts[drawn], world), rng);
            if (action == null) {
                // The action is not possible after all, so another move is drawn.
                chances[drawn] = 0;
                drawn = draw();
            }
        }
        return action;
    }

    private Action fault(Move move, int count, World world) {
        if (atOnce.addAll(turns.draw(move, count, world))) {
            world.history().choseFault(move.name());
        }
        return atOnce.poll();
    }

    @Override
    public boolean atOnce() {
        return !atOnce.isEmpty();
    }

    private void begin(World world) {
        moves = Stream.of(moves).filter(each -> Moves.exists(each.move(), world)).toArray(Mix.Weighted[]::new);
        chances = new double[moves.length];
        counts = new int[moves.length];
        // The debugger starts strategies in the middle of an execution.
        if (world.deliveries() == 0) {
            Stream.of(moves).forEach(each -> atOnce.addAll(each.move().beforeBoot(world, rng)));
        }
    }

    private int location(Move move, int count, World world) {
        return move == Moves.DELIVER ? order.message(world, count) : rng.nextInt(count);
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
    private int draw() {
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
