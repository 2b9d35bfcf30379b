package dev.heddle.harness.search;

import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.command.FocusedWorkload;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The executions that follow the first one if it has left an obligation open, so that a short search need not rely on
 * luck. They are random executions with narrower settings. They follow only from the jobs with the number 0,
 * so they do not depend on the number of workers.
 */
final class OwedExecutions {
    /** The consecutive executions without new evidence after which the rest is left to the search. */
    private static final int MAX_FRUITLESS = 3;
    private static final int MAX_WITH_FAULTS = 8;
    /** Separates the random numbers of these executions from those of the numbered ones. */
    private static final long SEED_SALT = -1;
    /** The highest weight that a search draws for commands. */
    private static final double COMMAND_WEIGHT = 1;

    private final FuzzSettings settings;
    private final long seed;
    private final Supplier<MissingEvidence> missing;
    private final Consumer<PlannedExecution> runner;

    /** @param missing returns the evidence that is missing now, or none if the search has ended */
    OwedExecutions(FuzzSettings settings, long searchSeed, Supplier<MissingEvidence> missing,
            Consumer<PlannedExecution> runner) {
        this.settings = settings;
        this.missing = missing;
        this.runner = runner;
        seed = Mix64.mix(searchSeed, SEED_SALT);
    }

    void run() {
        runWithoutFaults();
        for (int attempt = 0; attempt < MAX_WITH_FAULTS && missing.get().fault(); attempt++) {
            runner.accept(withFaults(attempt));
        }
    }

    private void runWithoutFaults() {
        MissingEvidence open = missing.get();
        int fewest = open.withoutFaults();
        int fruitless = 0;
        for (int attempt = 0; open.withoutFaults() > 0 && fruitless < MAX_FRUITLESS; attempt++) {
            runner.accept(withoutFaults(attempt, open.requests()));
            open = missing.get();
            fruitless = open.withoutFaults() < fewest ? 0 : fruitless + 1;
            fewest = Math.min(fewest, open.withoutFaults());
        }
    }

    private PlannedExecution withoutFaults(int attempt, List<String> requests) {
        // If an execution has room for few commands, a kind that always fails must not keep the others waiting.
        List<String> kinds = new ArrayList<>(requests);
        Collections.rotate(kinds, -attempt);
        FuzzSettings narrowed = settings.withFaults(any -> false)
                .withWorkload(FocusedWorkload.of(settings.workload(), kinds))
                .withDefaultWeights(Map.of(CommandMove.NAME, COMMAND_WEIGHT));
        return new PlannedExecution(execution(attempt), narrowed, "requests without faults");
    }

    /** Fixes the weights of the faults, because an execution that draws them often leaves some or all of them out. */
    private PlannedExecution withFaults(int attempt) {
        Rng rng = Rng.ofExecution(seed, attempt);
        Map<String, Double> weights = new TreeMap<>();
        Faults.ALL.stream().filter(settings.faults()::contains).flatMap(kind -> kind.moves().stream())
                .forEach(move -> weights.put(move.name(), move.drawWeight(rng)));
        return new PlannedExecution(execution(attempt), settings.withDefaultWeights(weights), "all faults at once");
    }

    /** Returns an execution with the size of a search's second one, which is still small. */
    private NumberedExecution execution(int attempt) {
        return new NumberedExecution(Mix64.mix(seed, attempt), 1);
    }
}
