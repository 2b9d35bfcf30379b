package dev.heddle.invariants.raft;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.NodeView;
import dev.heddle.harness.invariant.Violation;
import java.util.function.IntFunction;

/**
 * An invariant that checks a {@link RaftProperty} on the node that acted, if that node's view is a {@link RaftView}.
 *
 * @param factory creates the property for the given number of nodes
 */
record RaftInvariant(String id, String needs, IntFunction<RaftProperty> factory) implements Invariant {

    RaftInvariant(String id, IntFunction<RaftProperty> factory) {
        this(id, "a node whose view is a RaftView", factory);
    }

    @Override
    public Monitor newMonitor() {
        return new RaftMonitor();
    }

    private final class RaftMonitor implements Monitor {

        /** The property, or null until a node has a {@link RaftView}. */
        private RaftProperty property;
        /** The latest view of each node. Casting one class to two interfaces in turn is slow (JDK-8180450). */
        private RaftView[] views;

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            if (acted < 0) {
                return null;
            }
            NodeView shown = cluster.view(acted);
            if (property != null && shown != null && shown == views[acted]) {
                return property.check(cluster, acted, views[acted]);
            } else if (shown instanceof RaftView view) {
                if (property == null) {
                    property = factory.apply(cluster.size());
                    views = new RaftView[cluster.size()];
                }
                views[acted] = view;
                return property.check(cluster, acted, view);
            }
            if (property != null) {
                property.down(acted);
            }
            return null;
        }

        @Override
        public boolean judged() {
            return property != null && property.judged();
        }
    }
}
