package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import java.util.stream.Stream;

/**
 * The immediate reallocation of a downed member's shards by a new shard coordinator. A coordinator waits for the
 * removal margin only if that member has registered with it, which an unreachable member cannot do.
 */
final class NewCoordinatorSkipsMargin implements Recognizer {
    /** The longest time for which a member is unreachable before it is downed, in units of {@code stable-after}. */
    private static final int UNREACHABLE_PERIODS = 2;

    @Override
    public KnownDefect defect() {
        return new KnownDefect("new-coordinator",
                "a node was downed while the shard coordinator moved, and the new coordinator started that"
                        + " node's entities elsewhere without waiting for them to stop",
                "guard what must not happen twice with a check in your database",
                "docs/upstream/pekko-new-coordinator.md");
    }

    @Override
    public Stream<MemberHistory> strays(ClusterHistory history) {
        return history.events(ClusterEvent.EntityRunsTwice.class)
                .filter(twice -> history.events(ResolverDecision.class)
                        .anyMatch(decision -> isWithinMargin(twice, decision)
                                && hasMovedCoordinator(twice, decision, history)))
                .map(ClusterEvent.EntityRunsTwice::earlierHost);
    }

    private static boolean isWithinMargin(ClusterEvent.EntityRunsTwice twice, ResolverDecision decision) {
        long sinceNanos = twice.nanos() - decision.nanos();
        return decision.downed().contains(twice.earlierHost().identity().uid())
                && sinceNanos >= 0 && sinceNanos < twice.earlierHost().timeouts().removalMargin().toNanos();
    }

    /** Returns true if the entity's coordinator has started again while the earlier host was out of reach. */
    private static boolean hasMovedCoordinator(ClusterEvent.EntityRunsTwice twice, ResolverDecision decision,
            ClusterHistory history) {
        long stableNanos = twice.earlierHost().timeouts().stableAfter().toNanos();
        long lostNanos = decision.nanos() - UNREACHABLE_PERIODS * stableNanos;
        return history.events(SingletonStart.class).filter(start -> start.path().equals(twice.coordinator())).skip(1)
                .anyMatch(start -> start.nanos() >= lostNanos && start.nanos() <= twice.nanos());
    }
}
