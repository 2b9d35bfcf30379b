package dev.heddle.invariants;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Query;
import dev.heddle.harness.invariant.ReadValue;
import dev.heddle.harness.invariant.Violation;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A liveness property, which must hold by the end of an execution's recovery phase.
 *
 * <p>To avoid false alarms, executions are checked only if all nodes were started before the first command: a message
 * to a node that was never started is lost without a fault. A minimized schedule may not start every node.
 */
record Eventually(String id, Supplier<RecoveryPhaseMonitor> property) implements Invariant {
    @Override
    public Monitor newMonitor() {
        return new EventuallyMonitor(property.get());
    }

    @Override
    public String needs() {
        return LivenessMonitor.RECOVERY_PHASE + ", with all nodes started before the first command";
    }

    private static final class EventuallyMonitor extends LivenessMonitor {
        private final RecoveryPhaseMonitor property;

        EventuallyMonitor(RecoveryPhaseMonitor property) {
            this.property = property;
        }

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            return property.afterStep(cluster, acted);
        }

        @Override
        public boolean awaits(Cluster cluster) {
            return cluster.startedBeforeCommands() && property.awaits(cluster);
        }

        @Override
        public boolean isSettled(Cluster cluster) {
            return property.isSettled(cluster);
        }

        @Override
        public boolean mustLast(Cluster cluster) {
            return isRequiredOf(cluster) && property.mustLast(cluster);
        }

        @Override
        public Map<ReadValue, String> allReadings(Cluster cluster) {
            return property.allReadings(cluster);
        }

        @Override
        public List<Query> queries(Cluster cluster) {
            return property.queries(cluster);
        }

        @Override
        public Map<ReadValue, String> readings(Cluster cluster) {
            return property.readings(cluster);
        }

        @Override
        public void nextRound(Cluster cluster) {
            property.nextRound(cluster);
        }

        @Override
        public boolean judged() {
            return super.judged() && property.judged();
        }

        @Override
        public boolean isRequiredOf(Cluster cluster) {
            return cluster.startedBeforeCommands() && property.isRequiredOf(cluster);
        }

        @Override
        public Violation unmet(Cluster cluster) {
            return property.unmet(cluster);
        }
    }
}
