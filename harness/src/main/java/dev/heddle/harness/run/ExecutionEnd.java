package dev.heddle.harness.run;

import java.util.Locale;

/** The reason why an execution ended. */
public enum ExecutionEnd {
    TIME_LIMIT("reached the simulated time limit"),
    DELIVERY_LIMIT("reached the delivery limit"),
    RECOVERY_PHASE("completed a recovery phase"),
    IDLE("had nothing left to do"),
    STUCK("ended with a handler blocked indefinitely"),
    NOT_STARTED("had a server that never accepted clients"),
    NOT_READY("never became ready"),
    ABANDONED("blocked on an unsimulated JDK lock"),
    FAILURE("ended with a violation or an error");

    private final String words;

    ExecutionEnd(String words) {
        this.words = words;
    }

    /** Returns the name in JSON, such as {@code time-limit}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the phrase that follows an execution count, such as "had nothing left to do". */
    public String words() {
        return words;
    }
}
