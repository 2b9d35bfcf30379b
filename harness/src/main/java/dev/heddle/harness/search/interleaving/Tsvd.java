package dev.heddle.harness.search.interleaving;

import dev.heddle.harness.world.thread.ChoicePoint;
import dev.heddle.harness.world.thread.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delays at near misses, as in TSVD (Li et al., SOSP 2019). Some sites are traps: every thread that reaches one waits
 * there while any other thread can run.
 *
 * <p>Guarantee: with a single trap, the first racing access that another thread can reach during the wait overtakes
 * the trapped access. This holds for any number of threads, and for every iteration of a loop.
 */
final class Tsvd implements Scheduler {
    private final Set<Site> traps;
    private final boolean untilRace;
    private final Scheduler others;

    /** The most recent delayed access that a racing access overtook, or null. */
    private @Nullable ChoicePoint released;

    /**
     * @param untilRace true to end a wait right after the first racing access (Sen, PLDI 2008)
     * @param others orders the points that are not trapped
     */
    Tsvd(Set<Site> traps, boolean untilRace, Scheduler others) {
        this.traps = traps;
        this.untilRace = untilRace;
        this.others = others;
    }

    @Override
    public ChoicePoint choose(List<ChoicePoint> enabled) {
        ChoicePoint chosen = released != null && enabled.contains(released) ? released : chooseOutsideTraps(enabled);
        if (untilRace) {
            releaseOvertakenBy(chosen, enabled);
        }
        return chosen;
    }

    private ChoicePoint chooseOutsideTraps(List<ChoicePoint> enabled) {
        List<ChoicePoint> free = new ArrayList<>(enabled);
        free.removeIf(point -> traps.contains(point.site()));
        for (ChoicePoint point : free) {
            // Prefer the thread that was released last, which may first have had to wait for a lock.
            if (released != null && point.thread().equals(released.thread())) {
                return point;
            }
        }
        return others.choose(free.isEmpty() ? enabled : free);
    }

    private void releaseOvertakenBy(ChoicePoint chosen, List<ChoicePoint> enabled) {
        for (ChoicePoint point : enabled) {
            if (point != chosen && point.racesWith(chosen) && traps.contains(point.site())) {
                released = point;
                return;
            }
        }
    }
}
