package dev.heddle.system.property;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.command.SessionEnd;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The invariant that no client session fails an assertion, or throws an exception that no fault excuses. */
record ClientAssertions() implements Invariant {
    @Override
    public String id() {
        return SessionEnd.INVARIANT;
    }

    @Override
    public String needs() {
        return "a session that runs to completion";
    }

    @Override
    public Monitor newMonitor() {
        return new SessionMonitor();
    }

    private static final class SessionMonitor implements EventMonitor {
        /** The number of counted sessions that each client has started. */
        private final Map<String, Integer> started = new TreeMap<>();

        /** The number of counted sessions that each client has finished. */
        private final Map<String, Integer> finished = new TreeMap<>();
        /** The operations that are counted. Sessions in a recovery phase are queries issued by other properties. */
        private final BitSet counted = new BitSet();
        private int seen;
        private boolean completed;

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            for (List<ClientEvent> events = cluster.clients(); seen < events.size(); seen++) {
                ClientEvent event = events.get(seen);
                if (event.begins(ClientEvent.Role.SESSION) && !cluster.isInRecoveryPhase()) {
                    counted.set(event.operation());
                    started.merge(cluster.name(event.node()), 1, Integer::sum);
                } else if (event instanceof ClientEvent.Replied response
                        && response.reply().value() instanceof SessionEnd end) {
                    if (counted.get(event.operation())) {
                        finished.merge(cluster.name(event.node()), 1, Integer::sum);
                    }
                    completed |= end.thrown() == null;
                    if (end.violation() != null) {
                        return end.violation();
                    }
                }
            }
            return null;
        }

        @Override
        public Violation atEnd(Cluster cluster, boolean afterRecovery) {
            Remark.Topic topic =
                    cluster.hasPausedAnyNode() ? Remark.Topic.UNFINISHED_AFTER_PAUSE : Remark.Topic.UNFINISHED;
            started.forEach((client, startedCount) -> {
                boolean mostAreUnfinished = finished.getOrDefault(client, 0) * 2 < startedCount;
                if (mostAreUnfinished) {
                    cluster.remark(new Remark(topic, client, ""));
                }
            });
            return null;
        }

        @Override
        public boolean judged() {
            return completed;
        }
    }
}
