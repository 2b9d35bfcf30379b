package dev.heddle.invariants;

import dev.heddle.harness.invariant.EventMonitor;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.LostMessage;
import dev.heddle.harness.invariant.Violation;
import java.util.List;

/**
 * Checks that no message is lost for the given reason. Dead letters and unhandled messages count only until the first
 * fault, because a correct system may lose messages to a crashed node.
 */
record NoLostMessage(String id, LostMessage.Reason reason) implements Invariant {
    @Override
    public EventMonitor newMonitor() {
        return (cluster, acted) -> {
            for (LostMessage message : cluster.lostMessages()) {
                if (message.reason() == reason) {
                    String text = Text.line(message.text());
                    return Violation.of(id, List.of(message.node()), switch (reason) {
                        case UNHANDLED -> message.receiver() + " does not handle " + text;
                        case DEAD_LETTER -> message.node() + " sent " + text + " to " + message.receiver()
                                + ", which is not running";
                        case ANSWERED_EARLY -> message.node() + " answered " + message.receiver() + ", but \"" + text
                                + "\" was lost before it was stored";
                    });
                }
            }
            return null;
        };
    }
}
