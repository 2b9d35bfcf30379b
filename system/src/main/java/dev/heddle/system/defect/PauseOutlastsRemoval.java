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
        return history.events(ResolverDecision.class).anyMatch(decision -> history.survivorsOf(decision)
                .anyMatch(member -> member.hasRunUniqueActor() && wasStalledAround(decision, member)));
    }

    /** Returns true if stalls have taken much of the time in which the member should have decided and stopped. */
    private static boolean wasStalledAround(ResolverDecision decision, MemberHistory member) {
        long marginNanos = member.timeouts().removalMargin().toNanos();
        long countedUntilNanos = decision.nanos() - member.timeouts().stableAfter().toNanos();
        long stalledNanos = 0;
        for (Stall stall : member.stalls()) {
            stalledNanos += stall.nanosBetween(countedUntilNanos, decision.nanos() + marginNanos);
            // Stalls begin in order, but may overlap.
            countedUntilNanos = Math.max(countedUntilNanos, stall.untilNanos());
        }
        return stalledNanos >= marginNanos / 2;
    }
}
