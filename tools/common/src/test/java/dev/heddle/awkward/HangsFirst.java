package dev.heddle.awkward;

import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A test that prevents the next one from running. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class HangsFirst {
    @Test
    void hangs() {
        new Semaphore(0).acquireUninterruptibly();
    }

    @Test
    void passes() {}
}
