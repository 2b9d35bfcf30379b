package dev.heddle.cli.option;

import dev.heddle.harness.fault.FaultKind;
import dev.heddle.harness.fault.Faults;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.strategy.FuzzSettings;
import dev.heddle.harness.strategy.Limits;
import dev.heddle.harness.strategy.Strategies;
import dev.heddle.harness.strategy.StrategyFactory;
import dev.heddle.runner.Choices;
import dev.heddle.runner.Nearest;
import dev.heddle.runner.UsageException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that control how executions are generated. */
public final class SearchOptions {
    @Mixin
    private CheckOptions checks;

    @Option(
            names = "--strategy",
            paramLabel = "NAME",
            description = "The message ordering strategy; see 'list' (default: random).")
    private String strategy;

    @Option(names = "--seed", paramLabel = "N", description = "The seed of all random choices (default: random).")
    private Long givenSeed;

    @Option(
            names = "--faults",
            paramLabel = "LIST|none|all",
            split = ",",
            description = "The faults to inject, separated by commas; see 'list'. 'all' adds the network's"
                    + " non-Byzantine faults to the default set (default: those that the target"
                    + " tolerates).")
    private List<String> faults = new ArrayList<>();

    @Option(
            names = "--weights",
            paramLabel = "K=W",
            split = ",",
            description = "The relative weights of events, such as command=5,crash=0.1"
                    + " (default: random per execution).")
    private List<String> weights = new ArrayList<>();

    @Option(
            names = "--commands",
            paramLabel = "N",
            description = "The maximum number of commands in an execution (default: random per execution).")
    private Integer commands;

    @Option(
            names = "--max-deliveries",
            paramLabel = "N",
            description = "The maximum number of deliveries in an execution (default: "
                    + Limits.DEFAULT_DELIVERIES + "; a cluster is limited by virtual time).")
    private Long maxDeliveries;

    @Option(
            names = "--virtual-time",
            paramLabel = "DUR",
            description = "The virtual time of an execution before its fair end: 30s, 5m (default: 90s for a cluster,"
                    + " otherwise no limit).")
    private String virtualTime;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "The rounds of commands, faults and recovery in an execution (default: the target's).")
    private Integer rounds;

    public CheckOptions checks() {
        return checks;
    }

    public boolean seedGiven() {
        return givenSeed != null;
    }

    /** Returns {@code --seed}, or else a seed that was drawn for this process. */
    public long seed(long drawn) {
        return seedGiven() ? givenSeed : drawn;
    }

    public StrategyFactory strategy(Timing timing) {
        return Choices.strategy(strategy == null ? "" : strategy, timing);
    }

    public RunOptions runOptions(Header header, Target target) {
        long deliveries = maxDeliveries == null ? 0 : UsageException.requirePositive("--max-deliveries", maxDeliveries);
        long nanos = DurationOption.nanos("--virtual-time", virtualTime);
        Limits limits = Choices.limits(deliveries, nanos, target, header.timing());
        if (rounds != null && UsageException.requirePositive("--rounds", rounds) > 1 && !header.timing().simulated()) {
            throw new UsageException("--rounds needs simulated time; leave it out, or add --timing simulated");
        }
        return RunOptions.of(header).withLimits(rounds == null ? limits : limits.withRounds(rounds));
    }

    public FuzzSettings settings(Target target, Header header) {
        if (commands != null && commands < 0) {
            throw new UsageException("--commands must not be negative, was " + commands);
        }
        Set<FaultKind> possible = Choices.faults(faults, target, header.network());
        Map<String, Double> fixed = new TreeMap<>(target.preferences().weights());
        fixed.putAll(weights(possible, header));
        return new FuzzSettings(
                target.workload(), target.clients(), commands == null ? target.preferences().commands() : commands,
                possible, fixed);
    }

    private Map<String, Double> weights(Set<FaultKind> possible, Header header) {
        Map<String, Double> map = new TreeMap<>();
        for (String weight : weights) {
            String[] parts = weight.split("=", 2);
            Nearest.checked("weight", parts[0], Strategies.moves());
            if (parts.length < 2 || !parts[1].matches("[0-9]{1,9}(\\.[0-9]{1,9})?")) {
                throw new UsageException("--weights '" + weight + "' must be of the form KIND=NUMBER, as "
                        + parts[0] + "=0.5 (digits and a point)");
            }
            if (map.put(parts[0], Double.parseDouble(parts[1])) != null) {
                throw new UsageException("--weights '" + parts[0] + "' is given twice; leave one out");
            }
            if (map.get(parts[0]) > 0) {
                checkFault(parts[0], possible, header.network());
            }
            if (header.timing().simulated() && Strategies.isOrder(parts[0])) {
                throw new UsageException("--weights '" + parts[0] + "' has no effect in simulated time, where"
                        + " everything happens when it is due; leave it out, or add --timing asynchronous");
            }
        }
        return map;
    }

    /** Refuses a weight for a fault that is off. */
    private static void checkFault(String move, Set<FaultKind> possible, NetworkKind network) {
        Optional<FaultKind> fault = Faults.ofMove(move);
        if (fault.isEmpty() || possible.contains(fault.get())) {
            return;
        }
        String effect = "--weights '" + move + "' has no effect: the fault '" + fault.get().id() + "' ";
        if (!fault.get().existsOn(network)) {
            throw new UsageException(effect + "does not exist on a " + network.id()
                    + " network; leave it out");
        }
        Set<FaultKind> wanted = new LinkedHashSet<>(possible);
        wanted.add(fault.get());
        throw new UsageException(effect + "is off; switch it on with --faults " + String.join(",", Faults.ids(wanted)));
    }
}
