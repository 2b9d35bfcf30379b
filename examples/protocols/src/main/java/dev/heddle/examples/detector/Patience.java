package dev.heddle.examples.detector;

import java.time.Duration;

/** The time that a detector waits for a heartbeat before it suspects the sender. */
enum Patience {
    /** A constant timeout. */
    FIXED(Duration.ZERO),
    /** A timeout that grows after each false suspicion (Chandra and Toueg, J. ACM 43(2), 1996, Figure 10). */
    LEARNING(Duration.ofMillis(500));

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Duration growth;

    Patience(Duration growth) {
        this.growth = growth;
    }

    /** Returns the timeout after the given number of false suspicions. */
    Duration after(int mistakes) {
        return TIMEOUT.plus(growth.multipliedBy(mistakes));
    }
}
