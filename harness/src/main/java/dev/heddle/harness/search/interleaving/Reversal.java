package dev.heddle.harness.search.interleaving;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.thread.ChoicePoint;
import dev.heddle.harness.world.thread.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Race reversal, as at the backtracking points of DPOR (Flanagan and Godefroid, POPL 2005). It follows the default
 * schedule up to the first access of a race. That access then waits while {@link Pos} orders the other threads.
 *
 * <p>Guarantee: a single chosen access is always reached, even late in a loop, and is overtaken by all racing accesses
 * that can happen during its wait.
 */
final class Reversal implements Scheduler {
    private final Map<Site, ChoicePoints.Visit> traps;
    private final Scheduler others;

    /** The number of times that each trap's thread has passed its site. */
    private final Map<Site, Integer> passed = new HashMap<>();

    Reversal(Map<Site, ChoicePoints.Visit> traps, Rng rng) {
        this.traps = traps;
        others = new Pos(rng);
    }

    @Override
    public ChoicePoint choose(List<ChoicePoint> enabled) {
        List<ChoicePoint> free = new ArrayList<>(enabled);
        boolean anyWaits = free.removeIf(this::waits);
        // The first point is that of the default schedule.
        ChoicePoint chosen = anyWaits && !free.isEmpty() ? others.choose(free) : enabled.get(0);
        if (isAtTrap(chosen)) {
            passed.merge(chosen.site(), 1, Integer::sum);
        }
        return chosen;
    }

    private boolean waits(ChoicePoint point) {
        ChoicePoints.Visit visit = new ChoicePoints.Visit(point.thread(), passed.getOrDefault(point.site(), 0) + 1);
        return visit.equals(traps.get(point.site()));
    }

    private boolean isAtTrap(ChoicePoint point) {
        ChoicePoints.Visit trap = traps.get(point.site());
        return trap != null && trap.thread().equals(point.thread());
    }
}
