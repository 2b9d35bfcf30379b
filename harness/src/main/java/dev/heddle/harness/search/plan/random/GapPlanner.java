package dev.heddle.harness.search.plan.random;

import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.command.FocusedWorkload;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.search.ledger.TrialStatus;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.harness.search.trial.Attempt;
import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Prerequisite;
import dev.heddle.harness.search.trial.SearchPhase;
import dev.heddle.harness.search.trial.TrialContext;
import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.support.random.Rng;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The planner of the executions that follow the first one if it has left an obligation open, so that a short search
 * need not rely on luck. They are random executions with narrower settings. They follow only from the batches with the
 * number 0, so they do not depend on the number of workers.
 */
public final class GapPlanner implements Planner {
    /** The consecutive executions without new evidence after which the rest is left to the search. */
    private static final int MAX_FRUITLESS = 3;

    private static final int MAX_WITH_FAULTS = 8;

    /** Separates the random numbers of these executions from those of the numbered ones. */
    private static final long SEED_SALT = -1;

    /** The highest weight that a search draws for commands. */
    private static final double COMMAND_WEIGHT = 1;

    private final long seed;
    private final Supplier<MissingEvidence> missing;

    /** An execution that looks for missing evidence. */
    sealed interface GapTrial {
        /** Returns the number of earlier trials of the same type. */
        int index();
    }

    /**
     * @param requests the kinds of request to prefer
     * @param fewestOpen the fewest obligations that have been open so far
     * @param fruitless the number of executions since that last fell
     */
    record WithoutFaults(int index, List<String> requests, int fewestOpen, int fruitless) implements GapTrial {}

    record WithAllFaults(int index) implements GapTrial {}

    /** @param missing returns the evidence that is missing now */
    public GapPlanner(long searchSeed, Supplier<MissingEvidence> missing) {
        this.missing = missing;
        seed = Mix64.mix(searchSeed, SEED_SALT);
    }

    @Override
    public Optional<Prerequisite> prerequisite(long number) {
        return number == 0 ? Optional.of(new Prerequisite.AllEarlierBatches()) : Optional.empty();
    }

    @Override
    public Optional<Batch<?>> batch(long number) {
        return number == 0 ? first().map(trial -> Batch.of(SearchPhase.EXPLORING, trial, this::run)) : Optional.empty();
    }

    private Optional<GapTrial> first() {
        MissingEvidence open = missing.get();
        if (open.withoutFaults() == 0) {
            return withAllFaults(0, open);
        }
        return Optional.of(new WithoutFaults(0, open.requests(), open.withoutFaults(), 0));
    }

    /** Returns the trial that follows one whose evidence has been counted, if another is worthwhile. */
    Optional<GapTrial> after(GapTrial done) {
        MissingEvidence open = missing.get();
        if (!(done instanceof WithoutFaults last)) {
            return withAllFaults(done.index() + 1, open);
        }
        int fruitless = open.withoutFaults() < last.fewestOpen ? 0 : last.fruitless + 1;
        if (open.withoutFaults() == 0 || fruitless == MAX_FRUITLESS) {
            return withAllFaults(0, open);
        }
        int fewestOpen = Math.min(last.fewestOpen, open.withoutFaults());
        return Optional.of(new WithoutFaults(last.index + 1, open.requests(), fewestOpen, fruitless));
    }

    private static Optional<GapTrial> withAllFaults(int index, MissingEvidence open) {
        return open.fault() && index < MAX_WITH_FAULTS ? Optional.of(new WithAllFaults(index)) : Optional.empty();
    }

    private Attempt<GapTrial> run(TrialContext context, GapTrial trial) {
        PlannedExecution planned = trial instanceof WithoutFaults faultFree ? plan(faultFree, context.settings())
                : planWithAllFaults(trial.index(), context.settings());
        context.reporter().runRandom(
                () -> planned.execution().run(context.coordinator(), planned.settings(), StepListener.NONE),
                planned.purpose());
        return Attempt.of(trial, TrialStatus.PASSED).followedBy(after(trial).stream().toList());
    }

    private PlannedExecution plan(WithoutFaults trial, FuzzSettings settings) {
        // If an execution has room for few commands, a kind that always fails must not keep the others waiting.
        List<String> kinds = new ArrayList<>(trial.requests);
        Collections.rotate(kinds, -trial.index);
        FuzzSettings narrowed = settings.withFaults(any -> false)
                .withWorkload(FocusedWorkload.of(settings.workload(), kinds))
                .withDefaultWeights(Map.of(CommandMove.NAME, COMMAND_WEIGHT));
        return new PlannedExecution(execution(trial.index), narrowed, "requests without faults");
    }

    /** Fixes the weights of the faults, because an execution that draws them often leaves some or all of them out. */
    private PlannedExecution planWithAllFaults(int index, FuzzSettings settings) {
        Rng rng = Rng.ofExecution(seed, index);
        Map<String, Double> weights = new TreeMap<>();
        Faults.ALL.stream().filter(settings.faults()::contains).flatMap(kind -> kind.moves().stream())
                .forEach(move -> weights.put(move.name(), move.drawWeight(rng)));
        return new PlannedExecution(execution(index), settings.withDefaultWeights(weights), "all faults at once");
    }

    /** Returns an execution with the size of a search's second one, which is still small. */
    private NumberedExecution execution(int index) {
        return new NumberedExecution(Mix64.mix(seed, index), 1);
    }
}
