package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import java.util.concurrent.TimeUnit;

/**
 * The resolver's rule that a minority shuts down, even if the majority has crashed. It explains only the first seconds
 * without a cluster: an application that tolerates crashes must tolerate the restarts.
 */
final class MinorityDownsItself implements Recognizer {
    /** The time in which downed nodes can restart and form a cluster. Any longer is the application's doing. */
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(15);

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
        return history.membersUp().findAny().isEmpty() && history.events(ResolverDecision.class)
                .filter(decision -> history.nowNanos() - decision.nanos() <= RESTART_NANOS)
                .anyMatch(decision -> followsOutage(decision, history));
    }

    private static boolean followsOutage(ResolverDecision decision, ClusterHistory history) {
        long gone = history.members(decision.members()).filter(member -> !member.wasActiveAt(decision.nanos())).count();
        return decision.downsDecider() && 2 * gone >= decision.members().size();
    }
}
