package dev.heddle.akka.cluster;

import akka.cluster.UniqueAddress;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.ORMap;
import akka.cluster.ddata.ORMultiMap;
import akka.cluster.ddata.ORSet;
import akka.cluster.ddata.PNCounterMap;
import akka.cluster.ddata.RemovedNodePruning;
import akka.cluster.ddata.RequiresCausalDeliveryOfDeltas;
import akka.cluster.ddata.VersionVector;
import dev.heddle.system.reflection.Internals;
import java.util.Optional;
import scala.collection.Map;

/** A reader of the replicator's envelopes, which hold a value of distributed data and the state of its pruning. */
final class DataEnvelopes {
    private DataEnvelopes() {}

    /** Returns true if a mere delta tells a replica that a node has been pruned whose entries it still holds. */
    static boolean isPrunedByDelta(Object local, Object incoming) {
        // The merge of an envelope with a bare value has the same name.
        if (incoming.getClass() != local.getClass()) {
            return false;
        }
        if (!(Internals.read(incoming, "data") instanceof RequiresCausalDeliveryOfDeltas delta)
                || !(Internals.read(local, "data") instanceof RemovedNodePruning value)) {
            return false;
        }
        Map<?, ?> markers = (Map<?, ?>) Internals.read(incoming, "pruning");
        return markers.exists(marker -> marker._2().getClass().getSimpleName().equals("PruningPerformed")
                && losesEntries(value, (UniqueAddress) marker._1(), delta));
    }

    private static boolean losesEntries(RemovedNodePruning value, UniqueAddress pruned, Object delta) {
        if (!value.needPruningFrom(pruned)) {
            return false;
        }
        // Unlike that of a map, the delta of a set may contain the entries that the leader has added again.
        if (value instanceof ORSet<?> set && delta instanceof ORSet.DeltaOp operation) {
            return set.pruningCleanup(pruned).mergeDelta(operation).elementsMap().values()
                    .exists(VersionVector::isEmpty);
        }
        return keysOf(value).map(keys -> keys.pruningCleanup(pruned).elementsMap().values())
                .map(dots -> dots.exists(VersionVector::isEmpty)).orElse(true);
    }

    /** Returns the set of keys of a map, or empty for any other type of data. */
    private static Optional<ORSet<?>> keysOf(Object value) {
        if (value instanceof ORMap<?, ?> map) {
            return Optional.of(map.keys());
        }
        boolean wrapsMap = value instanceof LWWMap || value instanceof PNCounterMap || value instanceof ORMultiMap;
        return wrapsMap ? keysOf(Internals.read(value, "underlying")) : Optional.empty();
    }
}
