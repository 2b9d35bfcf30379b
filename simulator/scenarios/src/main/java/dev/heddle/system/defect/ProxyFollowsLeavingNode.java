package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;

/**
 * The singleton proxy's acceptance of a late reply from a member that has begun to leave. It then stops looking, and
 * does not resume when that member's instance ends.
 */
final class ProxyFollowsLeavingNode implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("stale-proxy",
                "a proxy found a singleton just as its node was leaving, and never looks for the next instance",
                "restart nodes further apart than stable-after plus ten seconds",
                "docs/reference/clusters.md#what-akka-does-not-promise");
    }

    @Override
    public boolean hasOccurred(ClusterHistory history) {
        return history.events(ClusterEvent.ProxyStart.class).filter(proxy -> proxy.member().isActive())
                .anyMatch(proxy -> history.members().anyMatch(member -> overlooks(proxy, member)));
    }

    /** A proxy that still takes another member for the oldest will look again once it learns better. */
    private static boolean overlooks(ClusterEvent.ProxyStart proxy, MemberHistory member) {
        return proxy.takesForOldest().test(member.identity().uid())
                && member.runningSingletons().anyMatch(proxy.hasGivenUpOn());
    }
}
