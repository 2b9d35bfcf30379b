package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A test whose search ends early, followed by a test that needs its state and by one that does not. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class SharesState {
    private static boolean created;

    @Test
    void creates() throws InterruptedException {
        created = true;
        new LocksInVector().sound();
    }

    @Test
    void reads() {
        assertTrue(created);
    }

    @Test
    void standsAlone() {}
}
