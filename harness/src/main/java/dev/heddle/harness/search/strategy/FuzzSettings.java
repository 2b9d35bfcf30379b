package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The limits of a fuzzing strategy.
 *
 * @param workload the clients' commands
 * @param clients the number of clients that issue them
 * @param commands the maximum number of commands per execution; -1 lets each execution draw its own number
 * @param faults the kinds of fault that may happen
 * @param weights the user's weights by move name; the others are drawn
 * @param rolloutGap the minimum time for which all nodes serve before a rollout replaces the next one
 */
public record FuzzSettings(Workload workload, int clients, int commands, Set<FaultKind> faults,
        Map<String, Double> weights, Duration rolloutGap, SweepLimits sweep) {
    /**
     * The default gap. With a shorter one, every cluster with a singleton would hit a known Akka defect
     * (docs/bugs-found.md), which the {@code shutdown} fault finds.
     */
    public static final Duration ROLLOUT_GAP = Duration.ofSeconds(20);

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

    /** Creates settings with the default rollout gap, and without a sweep. */
    public FuzzSettings(
            Workload workload, int clients, int commands, Set<FaultKind> faults, Map<String, Double> weights) {
        this(workload, clients, commands, faults, weights, ROLLOUT_GAP, SweepLimits.NO_SWEEP);
    }

    /** Returns false if the user has set the weight of the move with this name to zero. */
    public boolean allows(String move) {
        return weights.getOrDefault(move, 1.0) > 0;
    }

    /** Returns true if the move with this name belongs to an enabled fault, and does not have a weight of zero. */
    public boolean enables(String move) {
        return allows(move) && Faults.ofMove(move).filter(faults::contains).isPresent();
    }

    /** Returns true if the user has set the maximum number of commands per execution. */
    public boolean limitsCommands() {
        return commands >= 0;
    }

    /** Returns the most commands in a round that the user allows. A default number of sessions does not count. */
    int commandLimit() {
        return limitsCommands() ? Math.max(commands, sweep.commands()) : Integer.MAX_VALUE;
    }

    /** Returns true if the search may add commands where it wants them, because the user has set no limit. */
    boolean allowsExtraCommands() {
        return !limitsCommands() && allows(CommandMove.NAME);
    }

    /** Returns false if the user wants crashed nodes to stay down. */
    public boolean restarts() {
        return allows(RECOVER);
    }

    public FuzzSettings withWorkload(Workload other) {
        return new FuzzSettings(other, clients, commands, faults, weights, rolloutGap, sweep);
    }

    /** Returns these settings with more weights. The user's own weights take precedence. */
    public FuzzSettings withDefaultWeights(Map<String, Double> defaults) {
        Map<String, Double> all = new TreeMap<>(defaults);
        all.putAll(weights);
        return new FuzzSettings(workload, clients, commands, faults, all, rolloutGap, sweep);
    }

    /** Returns false if there is no workload, or if the user has turned commands off. */
    public boolean sendsCommands() {
        return workload != Workload.NONE && commands != 0 && allows(CommandMove.NAME);
    }

    /** Returns the most commands that a round issues at random times. */
    public int maxCommands() {
        if (limitsCommands()) {
            return commands;
        }
        return workload.isEndless() ? SteadyClients.MAX_ENDLESS_COMMANDS : Profile.MAX_COMMANDS;
    }

    public FuzzSettings withFaults(Predicate<FaultKind> kept) {
        return new FuzzSettings(workload, clients, commands, faults.stream().filter(kept).collect(Collectors.toSet()),
                weights, rolloutGap, sweep);
    }

    /** Returns true if the search sends a list of requests. */
    public boolean hasList() {
        return !workload.requestList().isEmpty() && sendsCommands();
    }

    /** Returns true if the search sends a load. */
    public boolean hasLoad() {
        return workload.load().isPresent() && sendsCommands();
    }

    /** Returns true if the search may run trials that inject faults at calls, or send bursts. */
    public boolean allowsTrials(RunOptions run) {
        return sweep.trials() > 0 && run.timing().simulated();
    }

    /** Returns true if the search is to make each of a target's calls fail. */
    public boolean sweeps(Target target, RunOptions run) {
        return allowsTrials(run) && target.serverFaults().share() < 1 && CallFault.moves().anyMatch(this::enables);
    }
}
