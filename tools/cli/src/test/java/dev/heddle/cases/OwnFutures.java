package dev.heddle.cases;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests of a user, which {@code TestCommandTest} runs. The build does not run this class itself. */
class OwnFutures {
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
