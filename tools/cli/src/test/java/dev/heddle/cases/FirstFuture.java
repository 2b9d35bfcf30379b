package dev.heddle.cases;

import dev.heddle.api.Scenario;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A process that may be the first user of {@link CompletableFuture}. Code outside of it must not get its pool. */
final class FirstFuture {
    private volatile boolean hasUsedFuture;

    Scenario scenario() {
        return Scenario.processes(1, () -> {
            CompletableFuture.runAsync(() -> {}).join();
            hasUsedFuture = true;
            Thread.sleep(1000);
        }).always("real-pool", s -> !hasUsedFuture || isOfJdk(new CompletableFuture<>().defaultExecutor()));
    }

    private static boolean isOfJdk(Executor executor) {
        return executor.getClass().getName().startsWith("java.");
    }
}
