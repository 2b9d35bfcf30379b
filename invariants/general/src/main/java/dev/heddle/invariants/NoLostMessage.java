package dev.heddle.invariants;

import dev.heddle.harness.invariant.Cluster;
import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.List;

/**
 * An invariant that checks that no message is lost for the given reason. A correct system may lose messages to a
 * crashed peer, so dead letters and unhandled messages are excused during a fault's aftermath, and are questions later.
 */
record NoLostMessage(String id, LostMessage.Reason reason) implements Invariant {
    @Override
    public EventMonitor newMonitor() {
        return new LossMonitor();
    }

    @Override
    public boolean spoilsExecution() {
        return reason == LostMessage.Reason.REPLIED_EARLY;
    }

    @Override
    public String needs() {
        // Only REPLIED_EARLY can be left with nothing to check, so no other reason ever shows this.
        return "an actor that persists an event or a state";
    }

    private final class LossMonitor implements EventMonitor {
        private boolean persisted;

        @Override
        public Violation afterStep(Cluster cluster, int acted) {
            for (LostMessage message : cluster.lostMessages()) {
                if (message.reason() != reason) {
                    continue;
                }
                if (!message.afterFault()) {
                    return violation(message);
                }
                cluster.question(question(message));
            }
            return null;
        }

        @Override
        public Violation atEnd(Cluster cluster, boolean afterRecovery) {
            persisted = cluster.hasPersisted();
            return null;
        }

        @Override
        public boolean judged() {
            if (reason != LostMessage.Reason.REPLIED_EARLY) {
                return true;
            }
            return persisted;
        }
    }

    private Violation question(LostMessage message) {
        Violation loss = violation(message);
        return new Violation(id, loss.nodes(), RequestKinds.of(message.text()) + " long after a fault",
                "long after the last fault, " + loss.detail()).with(loss.evidence());
    }

    private Violation violation(LostMessage message) {
        String text = Text.line(message.text());
        Clause description = switch (reason) {
            case UNHANDLED -> Clause.of("%s does not handle %s", message.receiver(), text);
            case DEAD_LETTER ->
                Clause.of("%s sent %s to %s, which is not running", message.node(), text, message.receiver());
            case REPLIED_EARLY -> Clause.of("%s replied to %s, but \"%s\" was lost before it was stored",
                    message.node(), message.receiver(), Clause.subject(text));
        };
        return Violation.of(id, List.of(message.node()), description);
    }
}
