package dev.heddle.minimizer;

import dev.heddle.harness.random.Rng;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A search that escapes local minima by mutating executions at random and shrinking the results.
 *
 * <p>Several walks run side by side, in rounds. Exploration ends after at least two rounds without improvement, once
 * those rounds have cost half as much as the shrinking and all rounds up to the last improvement.
 */
final class Exploration {
    static final int WALKS = 8;
    private static final int ROUNDS_WITHOUT_GAIN = 2;
    /** A walk is far behind if its size exceeds {@code bestSize * FAR_BEHIND + 1}. */
    private static final double FAR_BEHIND = 1.1;
    /** The maximum number of lagging walks per round that restart from the best execution. */
    private static final int MOVED_WALKS = 2;
    private static final double MIN_EFFORT = 0.1;
    private static final double MAX_EFFORT = 4;

    private final WorkerPool workers;
    private final Plan plan;
    private final Budget budget;
    private final long replays;
    private final List<SeenExecutions> seen = Stream.generate(SeenExecutions::new).limit(WALKS).toList();

    private Execution best;

    /**
     * @param replays the number of replays without improvement after which exploration ends, for an execution of
     *     typical length
     */
    Exploration(WorkerPool workers, Plan plan, Budget budget, long replays) {
        this.workers = workers;
        this.plan = plan;
        this.budget = budget;
        this.replays = replays;
    }

    /**
     * Returns the smallest execution found.
     *
     * @param starts executions with the same violation, smallest first
     */
    Execution run(List<Execution> starts) {
        best = starts.get(0);
        List<Execution> ends = starts;
        long shrinking = budget.replays();
        int lastGain = 0;
        for (int round = 1; round <= lastGain + patience(shrinking, lastGain) && !budget.isLow(); round++) {
            ends = walk(round, nextStarts(ends));
            Execution smallest = Collections.min(ends, Size.ORDER);
            lastGain = Size.BY_COUNT.compare(smallest, best) < 0 ? round : lastGain;
            best = Size.ORDER.compare(smallest, best) < 0 ? smallest : best;
        }
        return best;
    }

    /**
     * Returns the number of rounds to try after an improvement.
     *
     * @param shrinking the number of replays before exploration
     * @param lastGain the round of the improvement, starting at 1; 0 if there was none
     */
    private double patience(long shrinking, int lastGain) {
        double roundsToGain = (double) shrinking / (WALKS * replaysOfWalk()) + lastGain;
        return Math.max(ROUNDS_WITHOUT_GAIN, Math.ceil(roundsToGain / 2));
    }

    /** Returns the start of each walk: its previous result, or the best execution if the walk lags far behind. */
    private List<Execution> nextStarts(List<Execution> ends) {
        List<Execution> abandoned = ends.stream()
                .filter(end -> Size.total(end) > Size.total(best) * FAR_BEHIND + 1)
                .sorted(Size.ORDER.reversed())
                .limit(MOVED_WALKS)
                .toList();
        return ends.stream().map(end -> abandoned.contains(end) ? best : end).toList();
    }

    private List<Execution> walk(int round, List<Execution> starts) {
        long limit = replaysOfWalk();
        List<Descent.Result> ends = workers.search(WALKS, (experiment, i) -> {
            Descent search = Descent.optional(experiment, starts.get(i % starts.size()), budget).within(limit);
            return search.walk(plan, Rng.ofExecution(round, i), seen.get(i));
        });
        return ends.stream().map(Descent.Result::execution).toList();
    }

    /** Returns the number of replays per walk in one round. */
    private long replaysOfWalk() {
        double equalPart = (double) replays / (WALKS * ROUNDS_WITHOUT_GAIN);
        return Math.max(1, (long) (equalPart * Size.effort(best, MIN_EFFORT, MAX_EFFORT)));
    }
}
