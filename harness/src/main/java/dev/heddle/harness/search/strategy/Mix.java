package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.ArrayList;
import java.util.List;

/**
 * The weights of the moves in one execution.
 *
 * <p>Weights that the user does not set are drawn for each execution, over orders of magnitude and with some kinds of
 * fault left out: swarm testing (Groce et al., ISSTA 2012).
 */
final class Mix {
    /**
     * A move with its weight.
     *
     * @param fault true for a fault move
     */
    record Weighted(Move move, double weight, boolean fault) {}

    private final CommandMove commands;
    private final FuzzSettings settings;
    private final boolean faultFree;

    /** The seed of all draws. Each also depends on a name, so that no weight depends on which other moves exist. */
    private final long draws;

    private Mix(CommandMove commands, FuzzSettings settings, boolean faultFree, long draws) {
        this.commands = commands;
        this.settings = settings;
        this.faultFree = faultFree;
        this.draws = draws;
    }

    /**
     * Draws a mix.
     *
     * @param commands the move that issues commands
     */
    static Mix draw(Rng rng, CommandMove commands, FuzzSettings settings) {
        return new Mix(commands, settings, rng.chance(Profile.RARELY), rng.nextLong());
    }

    /** Returns the moves that are possible while only the selected faults may begin. Their weights are above 0. */
    List<Weighted> moves(FaultSelector.Selection selection) {
        List<Weighted> moves = new ArrayList<>();
        for (Move move : List.of(Moves.DELIVER, Moves.TIMER, Moves.TASK, Moves.NEXT, commands)) {
            moves.add(new Weighted(move, settings.weights().getOrDefault(move.name(), drawWeight(move)), false));
        }
        for (FaultKind kind : Faults.ALL) {
            if (settings.faults().contains(kind)) {
                kind.moves().forEach(move -> moves.add(new Weighted(move, weight(kind, move, selection), true)));
            }
        }
        moves.removeIf(move -> move.weight() == 0);
        return moves;
    }

    private double weight(FaultKind kind, Move move, FaultSelector.Selection selection) {
        boolean selected = selection.kinds().contains(kind);
        // A fault of an earlier selection may still need its repair.
        boolean repairs = move instanceof Move.Repair;
        if (!selected && !repairs) {
            return 0;
        }
        if (settings.weights().containsKey(move.name())) {
            return settings.weights().get(move.name());
        }
        if (selected && selection.focused()) {
            // With a low weight, the kind's turn would often pass without a fault.
            return repairs ? drawWeight(move) : move.maxWeight();
        }
        boolean present = !faultFree && rngOf("fault", kind.drawnWith().id()).chance(Profile.OFTEN);
        return present ? drawWeight(move) : 0;
    }

    private double drawWeight(Move move) {
        return move.drawWeight(rngOf("move", move.name()));
    }

    private Rng rngOf(String what, String name) {
        return new Rng(Mix64.mix(draws, (what + " " + name).hashCode()));
    }
}
