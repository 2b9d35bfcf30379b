package dev.heddle.harness.search.interleaving;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.thread.Granularity;
import dev.heddle.harness.world.thread.Site;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * The configuration of a scheduling algorithm for one execution. Consecutive turns cycle through the granularities,
 * PCT's depths and TSVD's traps.
 *
 * @param number the number of earlier turns of the same algorithm
 * @param maxDepth the greatest depth for PCT
 * @param trapGroups the most turns that TSVD may take to visit all races, or the near misses of one granularity
 */
public record Turn(Algorithm algorithm, long number, int maxDepth, int trapGroups) {
    private static final List<Granularity> GRANULARITIES =
            List.of(Granularity.SYNCHRONIZATION, Granularity.MEMORY, Granularity.LIBRARIES);

    /** A wait in a trap ends when no other thread can run, or already after the first racing access. */
    private static final int WAYS_TO_END_A_WAIT = 2;

    /** The algorithms. Those that need near misses fall back to the others if there are none. */
    public enum Algorithm {
        PCT, POS, SURW, TSVD
    }

    /**
     * The scheduler for one test in one execution.
     *
     * @param granularity the operations that the scheduler orders
     */
    public record Setup(Scheduler scheduler, Granularity granularity) {

        /** Returns true if the scheduler must see a test from its start, because it waits for a particular visit. */
        public boolean countsVisits() {
            return scheduler instanceof Reversal;
        }
    }

    /** Every {@code trapGroups}-th site of a list, beginning at an index. */
    private record TrapGroup(Granularity granularity, List<Site> sites, int first) {}

    public Granularity plannedGranularity() {
        return GRANULARITIES.get((int) (number % GRANULARITIES.size()));
    }

    /** Returns the scheduler for one execution. */
    public Scheduler scheduler(ChoicePoints points, Rng rng) {
        return setup(points, rng).scheduler();
    }

    /** Returns the scheduler for one execution, together with its granularity. */
    public Setup setup(ChoicePoints points, Rng rng) {
        List<TrapGroup> groups = algorithm == Algorithm.TSVD ? groups(points) : List.of();
        if (groups.isEmpty()) {
            return new Setup(withoutTraps(points, rng), granularity(points));
        }
        TrapGroup group = groups.get((int) (number % groups.size()));
        return new Setup(trap(group, number / groups.size(), points, rng), group.granularity);
    }

    /** Returns the planned granularity, unless only plain accesses have near misses. */
    private Granularity granularity(ChoicePoints points) {
        return points.nearMisses(plannedGranularity()).isEmpty() && !points.nearMisses(Granularity.MEMORY).isEmpty()
                ? Granularity.MEMORY
                : plannedGranularity();
    }

    private Scheduler withoutTraps(ChoicePoints points, Rng rng) {
        Granularity granularity = granularity(points);
        List<Site> sites = points.nearMisses(granularity);
        if (algorithm == Algorithm.SURW && !sites.isEmpty()) {
            String variable = rng.pick(sites).variable();
            return new Surw(variable, points.accesses(variable, granularity), rng);
        }
        return algorithm == Algorithm.POS || algorithm == Algorithm.SURW
                ? new Pos(rng)
                : new Pct(1 + (int) (number % maxDepth), points.length(granularity), rng);
    }

    /** Returns one pass over the near misses that each granularity adds, and over the races of all granularities. */
    private List<TrapGroup> groups(ChoicePoints points) {
        List<TrapGroup> groups = new ArrayList<>();
        for (Granularity granularity : Granularity.values()) {
            List<Site> sites = granularity == Granularity.ALL ? points.raceSites()
                    : points.nearMisses(granularity).stream().filter(site -> site.granularity() == granularity)
                            .toList();
            for (int first = 0; first < Math.min(sites.size(), trapGroups); first++) {
                groups.add(new TrapGroup(granularity, sites, first));
            }
        }
        groups.sort(Comparator.comparingInt(TrapGroup::first));
        return groups;
    }

    /**
     * Traps a group of sites. At near misses, the first two passes otherwise keep the default schedule, one for each
     * way to end a wait. Later passes regroup the sites, and give the threads random priorities.
     */
    private Scheduler trap(TrapGroup group, long pass, ChoicePoints points, Rng rng) {
        boolean isEarlyPass = pass < WAYS_TO_END_A_WAIT;
        boolean keepsGroup = isEarlyPass || group.sites.size() <= trapGroups;
        List<Site> traps = new ArrayList<>();
        for (int i = group.first; i < group.sites.size(); i += trapGroups) {
            traps.add(keepsGroup ? group.sites.get(i) : rng.pick(group.sites));
        }
        if (group.granularity == Granularity.ALL) {
            Map<Site, ChoicePoints.Visit> visits = new HashMap<>();
            traps.forEach(site -> visits.put(site, rng.pick(points.races(site))));
            return new Reversal(visits, rng);
        }
        boolean untilRace = pass % WAYS_TO_END_A_WAIT == 1;
        // PCT with a depth of 1 has random priorities that never change.
        Scheduler others = isEarlyPass ? Scheduler.DEFAULT : new Pct(1, 0, rng);
        return new Tsvd(new HashSet<>(traps), untilRace, others);
    }
}
