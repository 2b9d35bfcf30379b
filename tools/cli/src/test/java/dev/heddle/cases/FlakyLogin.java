package dev.heddle.cases;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A flaky test that spreads secrets. The build does not run this class itself. */
class FlakyLogin {
    private volatile String secret;

    @Test
    void racy() {
        CompletableFuture.runAsync(() -> secret = Logins.PASSWORD);
        CompletableFuture.runAsync(() -> System.out.println(Logins.URL)).join();
        assertTrue(Logins.PASSWORD.equals(secret), "rejected [Authorization: Basic CANARY4]");
    }
}
