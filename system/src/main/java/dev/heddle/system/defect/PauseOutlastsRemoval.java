package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;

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
        return history.events(ResolverDecision.class).anyMatch(
                decision -> history.survivorsOf(decision).anyMatch(member -> wasStalledAround(decision, member)));
    }

    /** Returns true if stalls have taken much of the time in which the member should have decided and stopped. */
    private static boolean wasStalledAround(ResolverDecision decision, MemberHistory member) {
        long fromNanos = decision.nanos() - member.timeouts().stableAfter().toNanos();
        long untilNanos = decision.nanos() + member.timeouts().removalMargin().toNanos();
        long stalledNanos =
                member.stalls().stream().mapToLong(stall -> stall.nanosBetween(fromNanos, untilNanos)).sum();
        return stalledNanos >= member.timeouts().removalMargin().toNanos() / 2;
    }
}
