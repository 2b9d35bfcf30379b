package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import java.util.stream.Stream;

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
    public Stream<MemberHistory> strays(ClusterHistory history) {
        return history.events(SingletonStart.class)
                .filter(start -> start.reason() instanceof SingletonStart.OldestOnArrival)
                .flatMap(start -> history.events(ResolverDecision.class)
                        .flatMap(decision -> stillStopping(decision, start.nanos(), history)));
    }

    /** Returns the downed members that were still within their removal margin when a singleton started. */
    private static Stream<MemberHistory> stillStopping(
            ResolverDecision decision, long startNanos, ClusterHistory history) {
        long sinceNanos = startNanos - decision.nanos();
        return history.members(decision.downed()).filter(member -> member.wasRunningAt(startNanos))
                .filter(MemberHistory::hasRunUniqueActor)
                .filter(member -> sinceNanos >= 0 && sinceNanos < member.timeouts().removalMargin().toNanos());
    }
}
