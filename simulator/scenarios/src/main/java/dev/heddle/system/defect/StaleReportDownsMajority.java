package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;

/** The resolver's downing of a healthy majority, if one failed member had reported another (akka 32794). */
final class StaleReportDownsMajority implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("two-crashes",
                "two nodes failed a few seconds apart, and outdated reachability records made the split-brain"
                        + " resolver shut down the healthy majority",
                "have your platform restart nodes that exit, and store what must survive a"
                        + " restart of the whole cluster",
                "docs/upstream/pekko-stale-reachability.md");
    }

    @Override
    public boolean hasOccurred(ClusterHistory history) {
        return history.events(ResolverDecision.class).filter(ResolverDecision::restsOnStaleReport)
                .anyMatch(StaleReportDownsMajority::downsMajority);
    }

    private static boolean downsMajority(ResolverDecision decision) {
        boolean isMajority = 2 * decision.reachable().size() > decision.members().size();
        return isMajority && decision.downed().containsAll(decision.reachable());
    }
}
