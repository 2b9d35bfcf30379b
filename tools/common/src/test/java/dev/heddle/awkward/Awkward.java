package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.LocalDate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests with every outcome other than flaky. The last test builds on the first, and has to pass despite the rest. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class Awkward {
    private static boolean prepared;

    /** Lets the tests that hang end at once without Heddle, where the clock shows the real year. */
    private static void onlyInHeddle() {
        assumeTrue(LocalDate.now().equals(LocalDate.of(2026, 1, 1)));
    }

    @Test
    void aPreparation() {
        prepared = true;
    }

    @Test
    void alwaysFails() {
        assertEquals(5, 2 + 2);
    }

    @Test
    void failsInSimulatedTime() {
        assertTrue(LocalDate.now().isAfter(LocalDate.of(2026, 1, 2)));
    }

    @Test
    void hangs() throws InterruptedException {
        onlyInHeddle();
        new CountDownLatch(1).await();
    }

    @Test
    void hangsAndIgnoresInterrupts() {
        onlyInHeddle();
        new CompletableFuture<Void>().join();
    }

    @Test
    void isSkipped() {
        assumeTrue(System.getProperty("database.url") != null);
    }

    @Test
    void connectsToADatabase() throws IOException {
        new Socket(InetAddress.getLoopbackAddress(), 5432).close();
    }

    @Test
    void passes() {
        assertTrue(prepared);
    }
}
