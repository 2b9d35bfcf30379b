package dev.heddle.system.property;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.system.command.SessionEnd;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The invariant that no client session fails an assertion, or throws an exception that no recent fault excuses. */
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

    private static boolean isMost(long part, long whole) {
        return part * 2 > whole;
    }

    /** The start of a session, at a simulated time. */
    private record Start(String client, long nanos) {
        boolean wasMostlyStalled(Cluster cluster) {
            return isMost(cluster.stalledNanosSince(nanos), cluster.nowNanos() - nanos);
        }
    }

    private static final class SessionMonitor implements EventMonitor {
        /** The number of counted sessions that each client has started. */
        private final Map<String, Integer> started = new TreeMap<>();

        /** The counted sessions that still run, by operation. Those of a recovery phase are only queries. */
        private final Map<Integer, Start> running = new TreeMap<>();
        private int seen;
        private boolean completed;

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            for (List<ClientEvent> events = cluster.clients(); seen < events.size(); seen++) {
                ClientEvent event = events.get(seen);
                if (event.begins(ClientEvent.Role.SESSION) && !cluster.isInRecoveryPhase()) {
                    running.put(event.operation(), new Start(cluster.name(event.node()), cluster.nowNanos()));
                    started.merge(cluster.name(event.node()), 1, Integer::sum);
                } else if (event instanceof ClientEvent.Replied response
                        && response.reply().value() instanceof SessionEnd end) {
                    running.remove(event.operation());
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
            started.forEach((client, startedCount) -> {
                List<Start> unfinished =
                        running.values().stream().filter(start -> start.client.equals(client)).toList();
                if (isMost(unfinished.size(), startedCount)) {
                    long stuck = unfinished.stream().filter(start -> !start.wasMostlyStalled(cluster)).count();
                    Remark.Topic topic = isMost(stuck, startedCount) ? Remark.Topic.UNFINISHED
                            : Remark.Topic.UNFINISHED_AFTER_PAUSE;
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
