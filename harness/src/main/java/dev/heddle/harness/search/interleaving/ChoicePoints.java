package dev.heddle.harness.search.interleaving;

import dev.heddle.harness.world.thread.ChoicePoint;
import dev.heddle.harness.world.thread.Granularity;
import dev.heddle.harness.world.thread.Site;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The choice points of a program under the default schedule. The algorithms take their parameters from it. Threads may
 * share them once they are complete.
 */
public final class ChoicePoints {
    /** The number of visits to each site by each thread. */
    private final Map<Site, Map<String, Integer>> visits = new LinkedHashMap<>();
    private final Set<String> shared = new HashSet<>();
    private final Set<String> contended = new HashSet<>();
    /** The accesses that were a thread's last read or write of an object before another thread's racing access. */
    private final Map<Site, List<Visit>> races = new LinkedHashMap<>();
    private int steps;

    /** @param number the 1-based position among the thread's visits to a site */
    record Visit(String thread, int number) {}

    public void addStep() {
        steps++;
    }

    public void addOperation(ChoicePoint point) {
        visits.computeIfAbsent(point.site(), site -> new LinkedHashMap<>()).merge(point.thread(), 1, Integer::sum);
    }

    /** Returns the number of visits so far by a point's thread to its site. */
    int visits(ChoicePoint point) {
        return visitsTo(point.site()).getOrDefault(point.thread(), 0);
    }

    void addRace(ChoicePoint first, int visit) {
        races.computeIfAbsent(first.site(), site -> new ArrayList<>()).add(new Visit(first.thread(), visit));
    }

    /** @param nearMiss true if two threads accessed the same object in close succession, and one modified it */
    public void addSharedVariable(String variable, boolean nearMiss) {
        shared.add(variable);
        if (nearMiss) {
            contended.add(variable);
        }
    }

    /** Returns the number of steps and of operations on shared variables. */
    public int length(Granularity granularity) {
        return steps + sites(granularity, shared).flatMap(site -> visitsTo(site).values().stream())
                .mapToInt(count -> count).sum();
    }

    /** Returns the sites that access a variable with a near miss, in the order in which they were first reached. */
    List<Site> nearMisses(Granularity granularity) {
        return sites(granularity, contended).toList();
    }

    /** Returns the sites at which a race begins, in the order in which they were first reached. */
    List<Site> raceSites() {
        return sites(Granularity.ALL, shared).filter(races::containsKey).toList();
    }

    /** Returns the visits to a site with which a race begins. */
    List<Visit> races(Site site) {
        return races.getOrDefault(site, List.of());
    }

    /** Returns the number of accesses to a variable by each thread. */
    Map<String, Integer> accesses(String variable, Granularity granularity) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        sites(granularity, Set.of(variable)).forEach(
                site -> visitsTo(site).forEach((thread, count) -> counts.merge(thread, count, Integer::sum)));
        return counts;
    }

    private Map<String, Integer> visitsTo(Site site) {
        return visits.getOrDefault(site, Map.of());
    }

    private Stream<Site> sites(Granularity granularity, Set<String> variables) {
        return visits.keySet().stream()
                .filter(site -> granularity.includes(site) && variables.contains(site.variable()));
    }
}
