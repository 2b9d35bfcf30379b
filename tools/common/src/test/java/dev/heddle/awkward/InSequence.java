package dev.heddle.awkward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A concurrent test that needs the result of a test without concurrency. */
@TestMethodOrder(MethodOrderer.MethodName.class)
public class InSequence {
    private static int prepared;

    @Test
    void first() {
        prepared = 7;
    }

    @Test
    void second() {
        assertEquals(7, CompletableFuture.supplyAsync(() -> prepared).join());
    }
}
