package dev.heddle.system.defect;

import dev.heddle.harness.invariant.Violation;
import java.time.Duration;
import java.util.List;

/** The note on a violation in an execution whose actor systems are clustered, but have never formed a cluster. */
public final class UnformedCluster {
    /** Twice the time for which the first seed node, or Cluster Bootstrap, waits by default before it forms one. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private UnformedCluster() {}

    /** Returns a violation that has just occurred. Only its advice changes, and only if no cluster has formed. */
    public static Violation note(Violation violation, ClusterHistory history) {
        Duration waited = history.sinceFirstMember();
        if (waited.compareTo(PATIENCE) < 0 || hasFormed(history)) {
            return violation;
        }
        List<String> nodes = history.members().map(member -> member.identity().node()).distinct().sorted().toList();
        String note = "note: the cluster never formed: " + String.join(", ", nodes) + " did not join one in "
                + waited.toSeconds() + "s\nremedy: " + remedy(history);
        return violation.withWords(violation.detail(), (note + "\n" + violation.advice()).strip());
    }

    private static boolean hasFormed(ClusterHistory history) {
        return history.events(ClusterEvent.Formed.class).findAny().isPresent()
                || history.members().filter(MemberHistory::isActive)
                        .anyMatch(member -> member.state().status() != MemberState.OwnStatus.OUTSIDE);
    }

    private static String remedy(ClusterHistory history) {
        if (history.events(ClusterEvent.SeeksCluster.class).findAny().isPresent()) {
            return "check that the first seed node is running and is reachable, and that each address in seed-nodes has"
                    + " the right host, port and actor system name";
        }
        return "set cluster.seed-nodes, call Cluster.join, or start Cluster Bootstrap";
    }
}
