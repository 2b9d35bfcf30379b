package dev.heddle.harness.search.interleaving;

import dev.heddle.harness.world.thread.ChoicePoint;
import dev.heddle.harness.world.thread.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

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
    private ChoicePoint released;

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
        List<ChoicePoint> free = new ArrayList<>(enabled);
        free.removeIf(point -> traps.contains(point.site()));
        ChoicePoint chosen = released != null && enabled.contains(released) ? released : choose(free, enabled);
        for (ChoicePoint point : untilRace ? enabled : List.<ChoicePoint>of()) {
            if (point != chosen && point.racesWith(chosen) && traps.contains(point.site())) {
                released = point;
                break;
            }
        }
        return chosen;
    }

    /** Prefers the thread that was released last, which may first have had to wait for a lock. */
    private ChoicePoint choose(List<ChoicePoint> free, List<ChoicePoint> enabled) {
        return free.stream().filter(point -> released != null && point.thread().equals(released.thread())).findFirst()
                .orElseGet(() -> others.choose(free.isEmpty() ? enabled : free));
    }
}
