package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import dev.heddle.harness.world.delivery.Stall;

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
    public boolean hasOccurred(ClusterHistory history) {
        return outlastsDowning(history) || outlastsLeaving(history);
    }

    private static boolean outlastsDowning(ClusterHistory history) {
        return history.events(ResolverDecision.class).anyMatch(decision -> history.survivorsOf(decision)
                .filter(member -> !decision.downsDecider() || isRemoved(member, history))
                .anyMatch(member -> member.hasRunUniqueActor() && wasStalledAround(decision.nanos(), member)));
    }

    /** Returns true if a member that is up has dropped this one. A decider that stops may never tell the others. */
    private static boolean isRemoved(MemberHistory member, ClusterHistory history) {
        return history.membersUp().anyMatch(other -> !other.known().contains(member.identity().uid()));
    }

    /** Returns true if a singleton has started beside that of a stalled member, which was already shutting down. */
    private static boolean outlastsLeaving(ClusterHistory history) {
        return history.events(SingletonStart.class).anyMatch(start -> history.members()
                .filter(member -> start.alsoRunningOn().contains(member.identity().node()))
                .filter(member -> member.wasRunningAt(start.nanos()) && isOnItsWayOut(member))
                .anyMatch(member -> wasStalledAround(start.nanos() - member.timeouts().removalMargin().toNanos(),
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
