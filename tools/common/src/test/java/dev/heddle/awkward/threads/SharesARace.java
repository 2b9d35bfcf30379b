package dev.heddle.awkward.threads;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Correct tests that all touch one harmless race. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class SharesARace {
    static class Again extends SharesARace {}

    private static final class Key {
        private int hash;

        int hash() {
            if (hash == 0) {
                hash = 42;
            }
            return hash;
        }
    }

    @Test
    void first() throws InterruptedException {
        hashTwice();
    }

    @Test
    void second() throws InterruptedException {
        hashTwice();
    }

    private static void hashTwice() throws InterruptedException {
        Key key = new Key();
        Thread other = new Thread(key::hash);
        other.start();
        key.hash();
        other.join();
    }
}
