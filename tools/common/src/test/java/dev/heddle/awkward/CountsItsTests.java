package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** A fixture that needs a test without concurrency. */
public class CountsItsTests {
    private static int tests;

    @AfterAll
    static void allHaveRun() {
        assertEquals(2, tests);
    }

    @Test
    void sequential() {
        tests++;
    }

    @Test
    void concurrent() {
        CompletableFuture.runAsync(() -> tests++).join();
    }
}
