package dev.heddle.akka.process;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The check that the messages of one actor system reach each recipient in the order in which they were sent. Messages
 * may be lost. A violation is a bug in Heddle, so the check runs even if assertions are disabled.
 */
final class DeliveryOrder {
    private final Consumer<String> onViolation;
    /** The number of the last message that each recipient has received. */
    private final Map<Recipient, Long> delivered = new HashMap<>();
    private long sent;

    private record Recipient(String path, Route route) {}

    /** @param onViolation receives the description of a message that was overtaken */
    DeliveryOrder(Consumer<String> onViolation) {
        this.onViolation = onViolation;
    }

    /** Returns the number of a message that is being sent. */
    long nextNumber() {
        sent++;
        return sent;
    }

    /** Checks a message that has been handed to its recipient. */
    void check(long number, String path, Route route) {
        if (path.contains("/temp/")) {
            // An ask takes one reply, and an entry for each ask would fill the memory in a long execution.
            return;
        }
        Long previous = delivered.put(new Recipient(path, route), number);
        if (previous != null && previous > number) {
            onViolation.accept("the simulated transport delivered message " + number + " to " + path
                    + " after message " + previous);
        }
    }
}
