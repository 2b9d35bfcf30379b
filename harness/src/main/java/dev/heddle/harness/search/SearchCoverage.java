package dev.heddle.harness.search;

import dev.heddle.harness.inject.command.RequestResults;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.world.World;
import java.util.Set;
import java.util.TreeSet;

/**
 * The things that have happened at least once in a search. Unlike its counts, they include the surveys, the trials and
 * the executions that fill gaps, which would distort the share of the random executions that have some outcome.
 */
public record SearchCoverage(Set<Remark> remarks, RequestResults requests) {
    public static final SearchCoverage NONE = new SearchCoverage(Set.of(), RequestResults.NONE);

    /** Takes the remarks of the execution that a coordinator has just run. */
    static SearchCoverage ofLast(Coordinator coordinator) {
        World world = coordinator.world();
        Set<Remark> remarks = world.port().takeRemarks();
        Faults.actedIn(world).forEach(fault -> remarks.add(new Remark(Remark.Topic.FAULT, fault)));
        remarks.addAll(coordinator.observe(world::timerRemarks));
        return new SearchCoverage(remarks, RequestResults.of(world, coordinator.target().workload().catalog()));
    }

    SearchCoverage plus(SearchCoverage other) {
        if (remarks.containsAll(other.remarks)) {
            return new SearchCoverage(remarks, requests.plus(other.requests));
        }
        Set<Remark> all = new TreeSet<>(remarks);
        // The reasons for failed starts quote the log, and so have many variants. Only their counts are used.
        other.remarks.stream().filter(remark -> remark.topic() != Remark.Topic.NOT_UP).forEach(all::add);
        return new SearchCoverage(all, requests.plus(other.requests));
    }
}
