package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.world.delivery.Stall;
import java.util.stream.Stream;

/** The limit of any failure detector: a stalled member cannot stop in time, as it learns of its downing too late. */
final class PauseOutlastsRemoval implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("long-pause",
                "a node was removed during a long pause or delay, and kept its singletons and entities until it"
                        + " learned of that",
                "raise stable-after above your longest pause, and guard what must not happen twice with a check in"
                        + " your database",
                "docs/reference/clusters.md#what-akka-does-not-promise");
    }

    @Override
    public Stream<MemberHistory> strays(ClusterHistory history) {
        return Stream.concat(outlastingDowning(history), outlastingLeaving(history));
    }

    private static Stream<MemberHistory> outlastingDowning(ClusterHistory history) {
        return history.events(ResolverDecision.class).flatMap(decision -> history.survivorsOf(decision)
                .filter(member -> !decision.downsDecider() || isRemoved(member, history))
                .filter(member -> member.hasRunUniqueActor() && wasStalledAround(decision.nanos(), member)));
    }

    /** Returns true if a member that is up has dropped this one. A decider that stops may never tell the others. */
    private static boolean isRemoved(MemberHistory member, ClusterHistory history) {
        return history.membersUp().anyMatch(other -> !other.known().contains(member.identity().uid()));
    }

    /** Returns the stalled members that were already shutting down when a singleton started beside theirs. */
    private static Stream<MemberHistory> outlastingLeaving(ClusterHistory history) {
        return history.events(SingletonStart.class).flatMap(start -> history.members()
                .filter(member -> start.alsoRunningOn().contains(member.identity().node()))
                .filter(member -> member.wasRunningAt(start.nanos()) && isOnItsWayOut(member))
                .filter(member -> wasStalledAround(start.nanos() - member.timeouts().removalMargin().toNanos(),
                        member)));
    }

    private static boolean isOnItsWayOut(MemberHistory member) {
        return !member.isActive() || member.state().status() == MemberState.OwnStatus.LEAVING;
    }

    /** Returns true if stalls have taken much of the time in which the member should have decided and stopped. */
    private static boolean wasStalledAround(long removalNanos, MemberHistory member) {
        long marginNanos = member.timeouts().removalMargin().toNanos();
        long countedUntilNanos = removalNanos - member.timeouts().stableAfter().toNanos();
        long stalledNanos = 0;
        for (Stall stall : member.stalls()) {
            stalledNanos += stall.nanosBetween(countedUntilNanos, removalNanos + marginNanos);
            // Stalls begin in order, but may overlap.
            countedUntilNanos = Math.max(countedUntilNanos, stall.untilNanos());
        }
        return stalledNanos >= marginNanos / 2;
    }
}
