package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertNull;

/**
 * A reporter thread dies of a NullPointerException if the client is closed between its check and its call. No assertion
 * detects this.
 *
 * <p>Plain JUnit passes this test, so the bug is found only if Heddle reports the thread.
 */
class ReporterDies extends RacyTests {
    private volatile String endpoint = "metrics";

    @Override
    void check(boolean fixed) throws Exception {
        together(() -> {
            String known = endpoint;
            if (known != null) {
                // The race window is here.
                (fixed ? known : endpoint).length();
            }
        }, () -> {
            endpoint = null;
        });
        assertNull(endpoint);
    }
}
