package dev.heddle.system.defect;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * A decision of the split-brain resolver, with the knowledge on which it rests. Members are given by their uids.
 *
 * @param nanos the simulated time
 * @param indirect true if the resolver believed that some unreachable members were still connected through others
 * @param members the members that the resolver counts
 * @param reports the records in the resolver's reachability table
 */
public record ResolverDecision(long nanos, long decider, boolean indirect, Set<Long> members, Set<Long> downed,
        Set<Report> reports) implements ClusterEvent {
    /** A record that says that one member cannot reach another. */
    public record Report(long observer, long subject) {}

    boolean downsDecider() {
        return downed.contains(decider);
    }

    Set<Long> unreachable() {
        return reports.stream().map(Report::subject).filter(member -> member != decider).collect(Collectors.toSet());
    }

    Set<Long> reachable() {
        Set<Long> unreachable = unreachable();
        return members.stream().filter(member -> !unreachable.contains(member)).collect(Collectors.toSet());
    }

    /**
     * Returns true if the resolver has taken a member for connected because of a report that the member wrote earlier,
     * although no reachable member can reach it any more.
     */
    boolean restsOnStaleReport() {
        return indirect && reports.stream().map(Report::observer).filter(unreachable()::contains)
                .anyMatch(this::isReportedByAllReachable);
    }

    /** Returns true if the resolver has taken most members for indirectly connected, and downed them. */
    boolean keepsOnlyMinority() {
        return indirect && 2 * downed.size() > members.size();
    }

    private boolean isReportedByAllReachable(long subject) {
        return reachable().stream().allMatch(observer -> reports.contains(new Report(observer, subject)));
    }
}
