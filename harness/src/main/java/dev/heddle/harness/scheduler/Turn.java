package dev.heddle.harness.scheduler;

import dev.heddle.harness.random.Rng;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The configuration of a scheduling algorithm for one execution. Consecutive turns cycle through the granularities,
 * PCT's depths and TSVD's traps.
 *
 * @param number the number of earlier turns of the same algorithm
 * @param maxDepth the greatest depth for PCT
 * @param trapGroups the most turns that TSVD may take to visit all near misses of one granularity
 */
public record Turn(Algorithm algorithm, long number, int maxDepth, int trapGroups) {
    private static final List<Granularity> GRANULARITIES = List.of(Granularity.values());

    /** The algorithms. Those that need near misses fall back to the others if there are none. */
    public enum Algorithm {
        PCT, POS, SURW, TSVD
    }

    public Granularity plannedGranularity() {
        return GRANULARITIES.get((int) (number % GRANULARITIES.size()));
    }

    /** Returns the planned granularity, unless only plain accesses have near misses. */
    public Granularity granularity(Survey survey) {
        return usable(plannedGranularity(), survey);
    }

    private static Granularity usable(Granularity granularity, Survey survey) {
        return survey.nearMisses(granularity).isEmpty() && !survey.nearMisses(Granularity.MEMORY).isEmpty()
                ? Granularity.MEMORY
                : granularity;
    }

    /** Returns the scheduler for one execution. */
    public Scheduler scheduler(Survey survey, Rng rng) {
        Granularity granularity = granularity(survey);
        List<Site> sites = survey.nearMisses(granularity);
        if (algorithm == Algorithm.TSVD && !sites.isEmpty()) {
            return tsvd(sites, turnsWith(sites, survey), rng);
        } else if (algorithm == Algorithm.SURW && !sites.isEmpty()) {
            String variable = rng.pick(sites).variable();
            return new Surw(variable, survey.accesses(variable, granularity), rng);
        }
        return algorithm == Algorithm.POS || algorithm == Algorithm.SURW
                ? new Pos(rng)
                : new Pct(1 + (int) (number % maxDepth), survey.length(granularity), rng);
    }

    /** Returns the number of earlier turns that had the same near misses. */
    private long turnsWith(List<Site> sites, Survey survey) {
        int cycle = GRANULARITIES.size();
        return GRANULARITIES.stream().filter(other -> survey.nearMisses(usable(other, survey)).equals(sites))
                .mapToLong(other -> number / cycle + (other.ordinal() < number % cycle ? 1 : 0)).sum();
    }

    /**
     * Traps each group of sites in turn. The first two passes otherwise keep the default schedule, one for each way to
     * end a wait. Later passes regroup the sites, and give the threads random priorities.
     */
    private Scheduler tsvd(List<Site> sites, long turn, Rng rng) {
        int groups = Math.min(sites.size(), trapGroups);
        long pass = turn / groups;
        Set<Site> traps = new HashSet<>();
        for (int i = (int) (turn % groups); i < sites.size(); i += groups) {
            traps.add(pass < 2 || groups == sites.size() ? sites.get(i) : rng.pick(sites));
        }
        return new Tsvd(traps, pass % 2 == 1, pass < 2 ? Scheduler.DEFAULT : new Pct(1, 0, rng));
    }
}
