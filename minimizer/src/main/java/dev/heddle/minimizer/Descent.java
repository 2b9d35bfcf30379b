package dev.heddle.minimizer;

import dev.heddle.harness.random.Rng;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Applies passes until none of them finds a smaller execution.
 *
 * <p>The pass that removed most events per replay the last time runs next. A pass that found nothing pauses until
 * another one succeeds.
 */
final class Descent {
    private final Search search;
    private final List<Pass> passes;
    private final Predicate<Execution> isNew;
    private final double[] gainPerReplay;
    private final List<Stage> stages = new ArrayList<>();
    private Execution current;
    private boolean reachedSeen;

    Descent(Search search, List<Pass> passes) {
        this(search, passes, execution -> true);
    }

    /** @param isNew tests each smaller execution; false ends the descent */
    Descent(Search search, List<Pass> passes, Predicate<Execution> isNew) {
        this.search = search;
        this.passes = passes;
        this.isNew = isNew;
        gainPerReplay = new double[passes.size()];
    }

    /**
     * Returns the smallest execution reached from a start.
     *
     * @param order see {@link Pass#propose}
     */
    Execution run(Execution start, Rng order) {
        current = start;
        reachedSeen = false;
        // Every pass runs once, in the order given, before its gain is known.
        Arrays.fill(gainPerReplay, Double.POSITIVE_INFINITY);
        boolean[] paused = new boolean[passes.size()];
        for (int next = nextPass(paused); next >= 0 && !isOver(); next = nextPass(paused)) {
            boolean smaller = apply(next, order);
            if (smaller) {
                Arrays.fill(paused, false);
            } else {
                paused[next] = true;
            }
        }
        return current;
    }

    /** Returns the stages that led to the last result. */
    List<Stage> stages() {
        return stages;
    }

    private boolean isOver() {
        return reachedSeen || search.isOver();
    }

    private int nextPass(boolean[] paused) {
        int best = -1;
        for (int i = 0; i < gainPerReplay.length; i++) {
            if (!paused[i] && (best < 0 || gainPerReplay[i] > gainPerReplay[best])) {
                best = i;
            }
        }
        return best;
    }

    private boolean apply(int pass, Rng order) {
        Execution before = current;
        long startNanos = search.nanos();
        long startReplays = search.replays();
        Proposals proposals = passes.get(pass).propose(current, order);
        Candidate candidate = proposals.next();
        while (candidate != null && !isOver()) {
            Execution smaller = search.runIfSmaller(candidate, current);
            if (smaller != null) {
                current = smaller;
                reachedSeen = !isNew.test(smaller);
                proposals.accepted(smaller);
            }
            candidate = proposals.next();
        }
        long replays = search.replays() - startReplays;
        gainPerReplay[pass] = (Size.total(before) - Size.total(current)) / (replays + 1.0);
        stages.add(Stage.of(passes.get(pass).name(), before, current, replays, search.nanos() - startNanos));
        return current != before;
    }
}
