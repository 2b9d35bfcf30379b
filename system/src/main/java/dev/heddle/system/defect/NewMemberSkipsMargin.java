package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;

/**
 * The singleton manager's immediate start on a member that comes up just after all older ones were removed. It has not
 * seen their removal, and so does not wait for them to stop.
 */
final class NewMemberSkipsMargin implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("new-member",
                "a node came up just as all older ones were downed, and started its singletons without waiting for"
                        + " those nodes to stop",
                "guard what must not happen twice with a check in your database",
                "docs/upstream/pekko-new-member.md");
    }

    @Override
    public boolean hasOccurred(ClusterHistory history) {
        return history.events(SingletonStart.class)
                .filter(start -> start.reason() instanceof SingletonStart.OldestOnArrival)
                .anyMatch(start -> history.events(ResolverDecision.class)
                        .anyMatch(decision -> isTooSoonAfter(decision, start.nanos(), history)));
    }

    private static boolean isTooSoonAfter(ResolverDecision decision, long startNanos, ClusterHistory history) {
        long sinceNanos = startNanos - decision.nanos();
        return sinceNanos >= 0 && history.members(decision.downed()).filter(member -> member.wasRunningAt(startNanos))
                .filter(MemberHistory::hasRunUniqueActor)
                .anyMatch(member -> sinceNanos < member.timeouts().removalMargin().toNanos());
    }
}
