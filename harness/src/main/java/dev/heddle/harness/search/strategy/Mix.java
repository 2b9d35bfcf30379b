package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

    private final List<Weighted> moves = new ArrayList<>();
    private final Map<String, Double> fixed;

    private Mix(Map<String, Double> fixed) {
        this.fixed = fixed;
    }

    /**
     * Draws a mix.
     *
     * @param commands the move that issues commands
     */
    static Mix draw(Rng rng, CommandMove commands, FuzzSettings settings) {
        Set<FaultKind> faults = settings.faults();
        Mix mix = new Mix(settings.weights());
        boolean faultFree = rng.chance(Profile.RARELY);
        // Each draw depends on the move's name, so that no weight depends on which other moves exist.
        long draws = rng.nextLong();
        for (Move move : List.of(Moves.DELIVER, Moves.TIMER, Moves.TASK, Moves.NEXT, commands)) {
            mix.add(move, weight(move, draws), false);
        }
        for (FaultKind kind : Faults.ALL) {
            boolean present = !faultFree && of(draws, "fault", kind.drawnWith().id()).chance(Profile.OFTEN);
            for (Move move : kind.moves()) {
                if (faults.contains(kind)) {
                    mix.add(move, present ? weight(move, draws) : 0, true);
                }
            }
        }
        return mix;
    }

    private static Rng of(long draws, String what, String name) {
        return new Rng(Mix64.mix(draws, (what + " " + name).hashCode()));
    }

    private static double weight(Move move, long draws) {
        return move.drawWeight(of(draws, "move", move.name()));
    }

    private void add(Move move, double drawn, boolean fault) {
        double weight = fixed.getOrDefault(move.name(), drawn);
        if (weight > 0) {
            moves.add(new Weighted(move, weight, fault));
        }
    }

    /** Returns the moves that are possible in this execution. Their weights are above 0. */
    List<Weighted> moves() {
        return moves;
    }
}
