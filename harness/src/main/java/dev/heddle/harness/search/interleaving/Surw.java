package dev.heddle.harness.search.interleaving;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.thread.ChoicePoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The selectively uniform random walk (Zhao et al., ASPLOS 2025). It selects the accesses to one variable, and draws
 * the thread that makes the next one in proportion to each thread's remaining accesses. The other threads wait at their
 * own accesses until then. All other points are ordered by {@link Pos}.
 *
 * <p>Guarantee: if the counts are exact and no thread blocks, all interleavings of those accesses are equally likely.
 */
final class Surw implements Scheduler {
    private final String variable;
    private final Map<String, Integer> remaining;
    private final Rng rng;
    private final Scheduler others;

    /** The thread that should make the next access, or null if all expected accesses have happened. */
    private @Nullable String intended;

    /** @param accesses the expected number of accesses by each thread */
    Surw(String variable, Map<String, Integer> accesses, Rng rng) {
        this.variable = variable;
        this.rng = rng;
        remaining = new LinkedHashMap<>(accesses);
        others = new Pos(rng);
        intended = drawThread();
    }

    @Override
    public ChoicePoint choose(List<ChoicePoint> enabled) {
        List<ChoicePoint> free = new ArrayList<>(enabled);
        free.removeIf(point -> intended != null && isSelected(point) && !point.thread().equals(intended));
        ChoicePoint chosen = others.choose(free.isEmpty() ? enabled : free);
        if (isSelected(chosen)) {
            remaining.computeIfPresent(chosen.thread(), (thread, count) -> count > 1 ? count - 1 : null);
            intended = drawThread();
        }
        return chosen;
    }

    private boolean isSelected(ChoicePoint point) {
        return point.site().variable().equals(variable);
    }

    /** Draws a thread in proportion to its remaining accesses, by weighted reservoir sampling. */
    private @Nullable String drawThread() {
        String drawn = null;
        int total = 0;
        for (Map.Entry<String, Integer> thread : remaining.entrySet()) {
            total += thread.getValue();
            if (rng.nextInt(total) < thread.getValue()) {
                drawn = thread.getKey();
            }
        }
        return drawn;
    }
}
