package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;

/** The first seed node's rule that it forms a cluster if no other seed node replies. */
final class SeedFormsSecondCluster implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("seed-node",
                "the first seed node started while it could reach no other seed node, and formed a second cluster",
                "use Cluster Bootstrap in place of seed-nodes; to search on with Actors.cluster, set"
                        + " cluster.seed-nodes = []",
                "docs/reference/clusters.md#what-akka-does-not-promise");
    }

    @Override
    public boolean hasOccurred(ClusterHistory history) {
        return history.events(ClusterEvent.SecondCluster.class).findAny().isPresent();
    }
}
