package dev.heddle.api.internal;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Monitor;
import dev.heddle.harness.invariant.Violation;
import java.util.List;

/** The invariant that no session of a client fails an assertion, or throws without a fault. */
record ClientAssertions() implements Invariant {
    @Override
    public String id() {
        return SessionEnd.INVARIANT;
    }

    @Override
    public String needs() {
        return "a session that runs to its end";
    }

    @Override
    public Monitor newMonitor() {
        return new EventMonitor() {
            private int seen;
            private boolean completed;

            @Override
            public Violation afterStep(Cluster cluster, int acted) {
                for (List<ClientEvent> events = cluster.clients(); seen < events.size(); seen++) {
                    if (events.get(seen) instanceof ClientEvent.Answered answer
                            && answer.reply().value() instanceof SessionEnd end) {
                        completed |= end.thrown() == null;
                        if (end.violation() != null) {
                            return end.violation();
                        }
                    }
                }
                return null;
            }

            @Override
            public boolean judged() {
                return completed;
            }
        };
    }
}
