package dev.heddle.system.defect;

import dev.heddle.harness.invariant.KnownDefect;

/** The replicator's loss of a removed node's entries, if a delta brings the news of their pruning before gossip. */
final class MarkerOvertakesPrunedData implements Recognizer {
    @Override
    public KnownDefect defect() {
        return new KnownDefect("pekko-pruning",
                "distributed data was updated just after a removed node's entries had been pruned, and a replica"
                        + " dropped those entries",
                "set cluster.distributed-data.delta-crdt.enabled = off",
                "docs/upstream/pekko-pruning.md");
    }

    @Override
    public boolean hasOccurred(ClusterHistory history) {
        return history.events(ClusterEvent.PrunedByDelta.class).findAny().isPresent();
    }
}
