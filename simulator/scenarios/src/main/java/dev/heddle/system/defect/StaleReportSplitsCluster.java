package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;
import java.util.stream.Stream;

/** The resolver's failure to check for a majority if old reports make cut-off members seem connected (akka 32875). */
final class StaleReportSplitsCluster implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("second-failure",
                "a node was cut off soon after another link had failed, and outdated reachability records made the"
                        + " split-brain resolver keep both sides running",
                "use the resolver's lease-majority strategy",
                "docs/upstream/pekko-stale-reachability.md");
    }

    @Override
    public Stream<MemberHistory> strays(ClusterHistory history) {
        // A node that was cut off only just now has not yet reported the others itself.
        return history.events(ResolverDecision.class)
                .filter(decision -> decision.restsOnStaleReport() || decision.keepsOnlyMinority())
                .filter(decision -> !decision.downsDecider())
                .flatMap(history::survivorsOf);
    }
}
