package dev.heddle.minimizer;

import dev.heddle.harness.inject.Move;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.error.UncontrolledException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The minimizer's loop, for scenarios and tests alike: an iterated local search. It reduces an execution until no
 * candidate is smaller. It then tries random variants with the same violation until they stop improving.
 *
 * <p>It runs on one thread, and counts steps instead of time, so its result depends only on its input.
 */
public final class LocalSearch {
    private static final double ANY_SIZE = Double.MAX_VALUE;

    private final Experiment experiment;
    /** The original violation. Matching is not transitive, since a missing stack trace matches any location. */
    private final Violation original;
    private final MinimizerOptions options;
    private final BooleanSupplier cancelled;
    /** The candidates tried since the last improvement that did not reproduce the violation. */
    private final Set<Candidate> rejected = new HashSet<>();
    private final Map<Schedule, Long> passed = new HashMap<>();
    private final Map<String, Execution> otherViolations = new LinkedHashMap<>();
    private volatile Execution best;
    private final AtomicLong replays = new AtomicLong();
    /** The steps that all replays have really taken, with {@link Tuning#RESET_STEPS} for each. */
    private long cost;
    private long attemptsWithoutGain;
    private long stepsWithoutGain;
    private long stepsUnderLoad;
    private int sizeAtLastGain;

    private interface ReductionList {
        List<Reduction> of(Execution execution, Set<Move> faults);
    }

    LocalSearch(Experiment experiment, Execution start, MinimizerOptions options, BooleanSupplier cancelled) {
        this.experiment = experiment;
        this.options = options;
        this.cancelled = cancelled;
        original = start.violation();
        best = start;
        sizeAtLastGain = Size.total(start);
    }

    /** Minimizes an execution on the calling thread, without timing it or confirming the result. */
    public static Minimized minimize(Experiment experiment, Execution start, BooleanSupplier cancelled) {
        return new LocalSearch(experiment, start, MinimizerOptions.DEFAULT, cancelled).run();
    }

    Minimized run() {
        Execution start = best;
        Header header = best.schedule().header();
        Rng rng = new Rng(header.seed());
        Mutations mutations = new Mutations(best.nodes(), options.faults(), rng);
        Execution current = reduce(best, Reductions::of, ANY_SIZE);
        long restarts = 0;
        long nextRestart = 0;
        for (long attempt = 0; mayGain(); attempt++, attemptsWithoutGain++) {
            Execution variant;
            if (options.afresh() && !best.simulated() && attempt > nextRestart) {
                long before = cost;
                variant = restart(header, restarts++);
                long costInMutations = Math.ceilDiv(cost - before, best.length() + Tuning.RESET_STEPS);
                nextRestart = attempt + costInMutations * Tuning.MUTATIONS_PER_RESTART;
            } else {
                variant = mutate(mutations, current);
            }
            if (variant != null && drawAcceptance(variant, current, rng)) {
                current = variant;
            }
        }
        Execution result = best.isScript() ? best : reduce(best, Tidying::of, ANY_SIZE);
        assert result.violation().sameSignature(original) : "minimizing has changed the violation";
        boolean oneMinimal = isOneMinimal();
        return new Minimized(start, result, replays.get(), 0, oneMinimal,
                isExhausted() && !oneMinimal ? Minimized.Ending.STEPS : Minimized.Ending.DONE,
                List.copyOf(otherViolations.values()), passed);
    }

    /** Replays a random variant. A gain often makes more events unnecessary, so it is reduced if that is cheap. */
    private @Nullable Execution mutate(Mutations mutations, Execution current) {
        int smallest = Size.total(best);
        Execution variant = replay(mutations.next(current), current);
        boolean hasGained = Size.total(best) < smallest;
        return hasGained && !best.simulated() ? reduce(best, Reductions::of, ANY_SIZE) : variant;
    }

    /** Returns true if the search moves on to a variant. Some growth is allowed, to escape a local minimum. */
    private boolean drawAcceptance(Execution variant, Execution current, Rng rng) {
        int size = Size.total(variant);
        if (size <= Size.total(current)) {
            return true;
        }
        return rng.chance(Tuning.GROWTH_CHANCE) && size <= Size.total(best) * Tuning.MAX_GROWTH + 1;
    }

    /**
     * Runs a new random execution, and reduces it if it has the same violation. Every second execution uses a smaller
     * cluster: removing a node changes the quorums, so reductions rarely achieve it.
     */
    private @Nullable Execution restart(Header header, long number) {
        int fewer = Math.max(Tuning.MIN_CLUSTER, best.nodes().size() - (int) (number % 2));
        Execution other = judge(() -> experiment.runRandom(header.withNodes(Math.min(header.nodes(), fewer)), number));
        return other == null ? null : reduce(other, Reductions::of, Size.total(best) * Tuning.MAX_RESTART_GROWTH);
    }

    private List<Reduction> affordable(Execution current, ReductionList reductions) {
        boolean isExpensive = options.isExpensive(current);
        if (!current.isScript()) {
            return isExpensive ? Reductions.essential(current) : reductions.of(current, options.faults());
        }
        // The search has tried the smaller scripts of a stateless service, with restored rows instead of new starts.
        boolean wereTried = isExpensive && current.isStatelessScript();
        return wereTried ? List.of() : List.of(Reduction.ofWhole(this::smallerScripts));
    }

    private Stream<Candidate> smallerScripts(Execution script) {
        return experiment.smaller(script.schedule()).stream().map(smaller -> Candidate.of(script, smaller.events()));
    }

    /**
     * Applies reductions until none of them finds a smaller execution.
     *
     * @param promising the largest size at which they are repeated, because later passes gain little
     */
    private Execution reduce(Execution start, ReductionList reductions, double promising) {
        Execution current = start;
        Execution before;
        do {
            before = current;
            for (Reduction reduction : affordable(current, reductions)) {
                // Late events come first, because they have fewer consequences.
                int index = current.events().size() - 1;
                while (index >= 0 && !isOver()) {
                    current = firstSmaller(reduction.candidates(current, index), current);
                    index = Math.min(index, current.events().size()) - 1;
                }
            }
        } while (current != before && Size.total(current) <= promising);
        if (Size.ORDER.compare(current, best) < 0) {
            best = current;
        }
        return current;
    }

    private Execution firstSmaller(Stream<Candidate> candidates, Execution current) {
        int length = current.events().size() + current.recoveryPhaseEvents().size();
        // Nested streams are not lazy, so the candidates are collected before any is replayed.
        List<Candidate> notLonger =
                candidates.filter(candidate -> candidate.schedule().events().size() <= length).distinct().toList();
        for (Candidate candidate : notLonger) {
            Execution result = replay(candidate, current);
            if (result != null && Size.ORDER.compare(result, current) < 0) {
                return result;
            }
        }
        return current;
    }

    /** Returns the execution of a candidate if it reproduces the violation, otherwise null. */
    private @Nullable Execution replay(Candidate candidate, Execution current) {
        if (candidate.schedule().equals(current.schedule())) {
            return current;
        }
        if (rejected.contains(candidate) || isOver()) {
            return null;
        }
        Execution result = judge(() -> experiment.run(candidate));
        if (result == null) {
            rejected.add(candidate);
            experiment.equivalentMatchings().forEach(other -> rejected.add(new Candidate(candidate.schedule(), other)));
            if (experiment.passingSteps() > 0) {
                passed.put(candidate.schedule(), experiment.passingSteps());
            }
        }
        return result;
    }

    /** Runs an execution, and returns it if it reproduces the violation. Records other violations. */
    private @Nullable Execution judge(Supplier<Execution> run) {
        chargeReplay();
        Execution result;
        try {
            result = run.get();
        } catch (UncontrolledException discarded) {
            // The original schedule is supported, so a candidate that is not is simply of no use.
            return null;
        } finally {
            cost += experiment.steps() + Tuning.RESET_STEPS;
        }
        if (result == null) {
            return null;
        }
        Violation violation = result.violation();
        if (!violation.sameSignature(original) || !violation.sameSignature(best.violation())) {
            otherViolations.putIfAbsent(violation.signature(), result);
            return null;
        }
        if (Size.BY_COUNT.compare(result, best) < 0) {
            improveTo(result);
        }
        return result;
    }

    /** Charges the budgets for a replay, which is taken to be as long as the best execution. */
    private void chargeReplay() {
        replays.incrementAndGet();
        if (best.hasLoad()) {
            stepsUnderLoad += best.length() + Tuning.START_STEPS;
        }
        long startSteps = best.simulated() ? Tuning.START_STEPS : 0;
        stepsWithoutGain += Math.min(best.length() + startSteps, Tuning.MAX_REPLAY_STEPS);
    }

    /** Records a smaller execution. Only a gain that is large enough renews the budgets. */
    private void improveTo(Execution smaller) {
        best = smaller;
        int gain = sizeAtLastGain - Size.total(best);
        if (gain < Math.max(1, sizeAtLastGain / Tuning.GAIN_DIVISOR)) {
            return;
        }
        sizeAtLastGain = Size.total(best);
        attemptsWithoutGain = 0;
        stepsWithoutGain = 0;
        rejected.clear();
        passed.clear();
    }

    /** Returns true if further variants are worth trying. */
    private boolean mayGain() {
        if (best.isScript() || best.hasLoad()) {
            // Mutations know neither the lines of a script nor the shape of a load.
            return false;
        }
        if (attemptsWithoutGain >= patience()) {
            return false;
        }
        // Without deliveries to rearrange, mutations are far less likely to shrink the schedule.
        long steps = best.simulated() ? Tuning.RETIMING_STEPS : Tuning.REDUCTION_STEPS / 2;
        if (stepsWithoutGain >= options.effort() * steps) {
            return false;
        }
        return !options.isExpensive(best) && !isOver();
    }

    /** Returns the limit on attempts without improvement. A readable schedule is not worth a long wait. */
    private double patience() {
        double length = best.events().size();
        int excess = Math.max(0, Size.total(best) - Tuning.READABLE_SIZE);
        double worthwhile = length * (Tuning.READABLE_MUTATIONS + Tuning.EXCESS_MUTATIONS * excess * excess);
        return options.effort() * Math.min(Tuning.MUTATIONS * length * length * length, worthwhile);
    }

    private boolean isOver() {
        return isExhausted() || cancelled.getAsBoolean();
    }

    private boolean isExhausted() {
        if (best.hasLoad()) {
            return stepsUnderLoad >= options.effort() * Tuning.LOAD_STEPS;
        }
        return stepsWithoutGain >= options.effort() * Tuning.REDUCTION_STEPS;
    }

    /** Returns true if all single removals from the result were tried, and none of them reproduces the violation. */
    private boolean isOneMinimal() {
        if (best.isScript()) {
            return smallerScripts(best).allMatch(rejected::contains);
        }
        return IntStream.range(0, best.events().size()).boxed().flatMap(index -> Reductions.single(best, index))
                .allMatch(rejected::contains);
    }

    /** Returns the smallest execution so far. Any thread may call this. */
    Execution best() {
        return best;
    }

    /** Returns the number of replays so far. Any thread may call this. */
    long replays() {
        return replays.get();
    }
}
