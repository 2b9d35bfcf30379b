package dev.heddle.awkward;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** A class whose last thread never lets another one run. */
class ComputesAfterTests {
    @Test
    void passes() {}

    @AfterAll
    static void startThread() {
        Thread thread = new Thread(() -> {
            while (true) {
                continue;
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
