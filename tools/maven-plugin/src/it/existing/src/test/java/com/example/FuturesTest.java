package com.example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FuturesTest {
    private static CompletableFuture<Integer> twoFutures() {
        CompletableFuture<Integer> first = CompletableFuture.supplyAsync(() -> 1);
        CompletableFuture.supplyAsync(() -> 2).join();
        return first;
    }

    @Test
    void racy() {
        assertTrue(twoFutures().isDone());
    }

    @Test
    void sound() {
        assertTrue(twoFutures().join() > 0);
    }
}
