package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import java.util.concurrent.TimeUnit;

/**
 * The resolver's rule that a minority shuts down, even if the majority has crashed. It explains only the time without a
 * cluster: an application that tolerates crashes must tolerate the restarts.
 */
final class MinorityDownsItself implements Recognizer {
    /** The time within which a process that has left its cluster is expected to exit. */
    private static final long EXIT_NANOS = TimeUnit.SECONDS.toNanos(15);

    @Override
    public KnownDefect defect() {
        return new KnownDefect("lost-majority",
                "most nodes crashed at once, and the split-brain resolver shut down the others, because it cannot"
                        + " tell that from a partition",
                "spread the nodes so that no failure takes half of them, or use the resolver's lease-majority"
                        + " strategy",
                "docs/reference/clusters.md#what-akka-does-not-promise");
    }

    @Override
    public boolean hasOccurred(ClusterHistory history) {
        boolean hasCluster = history.members().filter(MemberHistory::isActive)
                .anyMatch(member -> member.state().standing() == MemberState.Standing.UP);
        // It is the application's mistake if its JVM does not exit after the downing.
        boolean lingers = history.members().anyMatch(member -> member.lingersSince(history.nowNanos() - EXIT_NANOS));
        return !hasCluster && !lingers
                && history.events(ResolverDecision.class).anyMatch(decision -> followsOutage(decision, history));
    }

    private static boolean followsOutage(ResolverDecision decision, ClusterHistory history) {
        long gone = history.members(decision.members()).filter(member -> !member.wasActiveAt(decision.nanos())).count();
        return decision.downed().contains(decision.decider()) && 2 * gone >= decision.members().size();
    }
}
