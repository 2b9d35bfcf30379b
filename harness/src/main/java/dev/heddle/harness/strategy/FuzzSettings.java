package dev.heddle.harness.strategy;

import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.workload.Workload;
import java.util.Map;
import java.util.Set;

/**
 * The limits of a fuzzing strategy.
 *
 * @param workload the clients' commands
 * @param clients the number of clients that issue them
 * @param commands the maximum number of commands per execution; -1 lets each execution draw its own number
 * @param faults the kinds of fault that may happen
 * @param weights the user's weights by move name; the others are drawn
 */
public record FuzzSettings(
        Workload workload, int clients, int commands, Set<FaultKind> faults, Map<String, Double> weights) {
    /** The upper bound on a randomly drawn number of commands. */
    static final int MAX_COMMANDS = 100;
    /** The name of the move that restarts a node. */
    static final String RECOVER = "recover";
    private static final double MAX_WEIGHT = 1e9;

    public FuzzSettings {
        faults = Set.copyOf(faults);
        weights = Map.copyOf(weights);
        if (clients < 1 && workload != Workload.NONE) {
            throw new IllegalArgumentException("a workload needs at least one client, was " + clients);
        }
        weights.forEach((move, weight) -> {
            if (!(weight >= 0 && weight <= MAX_WEIGHT)) {
                throw new IllegalArgumentException(
                        "the weight of '" + move + "' must be between 0 and " + MAX_WEIGHT + ", was " + weight);
            }
        });
    }

    /** Returns false if the user has set the weight of the move with this name to zero. */
    boolean allows(String move) {
        return weights.getOrDefault(move, 1.0) > 0;
    }

    /** Returns false if the user wants crashed nodes to stay down. */
    boolean restarts() {
        return allows(RECOVER);
    }

    public FuzzSettings withWorkload(Workload other) {
        return new FuzzSettings(other, clients, commands, faults, weights);
    }

    FuzzSettings withFaults(Set<FaultKind> others) {
        return new FuzzSettings(workload, clients, commands, others, weights);
    }
}
