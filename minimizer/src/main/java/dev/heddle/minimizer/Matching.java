package dev.heddle.minimizer;

import java.util.List;

/** The rule for choosing a message to deliver if the one named by a candidate does not exist. */
public enum Matching {
    /** Only a message with the same text; otherwise the event is skipped. */
    EQUAL,
    /** The first deliverable message of the same kind between the same actors. */
    FIRST_OF_KIND,
    /** The last deliverable message of the same kind between the same actors. */
    LAST_OF_KIND,
    /**
     * A message with the same text or of the same kind, wherever it is in its channel: the messages ahead of it are
     * delivered first. A removed delivery is thus postponed if it blocks a later one.
     */
    IN_TURN;

    /** The matching modes that never add deliveries to a candidate. */
    public static final List<Matching> SELECTIVE = List.of(EQUAL, FIRST_OF_KIND, LAST_OF_KIND);
}
