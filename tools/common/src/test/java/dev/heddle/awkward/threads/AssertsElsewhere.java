package dev.heddle.awkward.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests that pass without Heddle. Those with "loses" in their name miss an assertion that fails. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class AssertsElsewhere {
    private static final ExecutorService SHARED = Executors.newFixedThreadPool(1);

    @AfterAll
    static void close() {
        SHARED.shutdown();
    }

    @Test
    void expectsItFromAFuture() {
        assertThrows(ExecutionException.class, SHARED.submit(() -> fail("expected"))::get);
    }

    @Test
    void expectsItFromAllOf() {
        CompletableFuture<?>[] all = IntStream.range(0, 3)
                .mapToObj(i -> CompletableFuture.runAsync(() -> fail("expected"))).toArray(CompletableFuture[]::new);
        assertThrows(CompletionException.class, CompletableFuture.allOf(all)::join);
    }

    @Test
    void expectsItFromAParallelStream() {
        assertThrows(AssertionError.class, () -> IntStream.range(0, 8).parallel().forEach(i -> fail("expected")));
    }

    @Test
    void expectsItFromInvokeAll() throws InterruptedException {
        Callable<Object> task = () -> fail("expected");
        assertThrows(ExecutionException.class, SHARED.invokeAll(List.of(task)).get(0)::get);
    }

    @Test
    void expectsItInAHandler() throws InterruptedException {
        AtomicReference<Throwable> seen = new AtomicReference<>();
        Thread thread = new Thread(() -> fail("expected"));
        thread.setUncaughtExceptionHandler((failed, thrown) -> seen.set(thrown));
        thread.start();
        thread.join();
        assertNotNull(seen.get());
    }

    @Test
    void expectsItInAStage() {
        assertEquals(1, CompletableFuture.supplyAsync(() -> fail("first")).exceptionally(thrown -> 1).join());
        assertEquals(2, CompletableFuture.supplyAsync(() -> fail("second")).thenApply(any -> any)
                .handleAsync((any, thrown) -> 2).join());
        assertEquals(3, CompletableFuture.supplyAsync(() -> fail("third"))
                .exceptionallyCompose(thrown -> CompletableFuture.completedFuture(3)).join());
    }

    @Test
    void expectsItBehindACallback() {
        assertThrows(CompletionException.class,
                CompletableFuture.runAsync(() -> fail("expected")).whenComplete((any, thrown) -> {})::join);
    }

    @Test
    void expectsItInTheState() throws InterruptedException {
        CompletableFuture<Void> future = CompletableFuture.runAsync(() -> fail("expected"));
        TimeUnit.SECONDS.sleep(1);
        assertTrue(future.isCompletedExceptionally());
    }

    @Test
    void losesItBesideAQuestion() {
        boolean isMissing = new Random().nextBoolean();
        String name = isMissing ? null : "ann";
        new Thread(() -> assertEquals(0, name.length())).start();
    }

    @Test
    void losesItBesideAnExpectedOne() {
        Future<?> expected = SHARED.submit(() -> fail("expected"));
        SHARED.submit(() -> fail("lost"));
        assertThrows(ExecutionException.class, expected::get);
    }

    @Test
    void losesItInACallback() {
        CompletableFuture.supplyAsync(() -> 1).whenComplete((value, thrown) -> assertEquals(2, value));
    }

    @Test
    void losesItInACompletableFuture() {
        CompletableFuture.runAsync(() -> fail("lost"));
    }

    @Test
    void losesItInASharedPool() {
        SHARED.execute(() -> fail("lost"));
    }

    @Test
    void losesItInAParallelStream() {
        SHARED.submit(() -> IntStream.range(0, 8).parallel().forEach(i -> fail("lost")));
    }

    @Test
    void losesItInInvokeAll() throws InterruptedException {
        Callable<Object> task = () -> fail("lost");
        SHARED.invokeAll(List.of(task));
    }

    @Test
    void losesItInSomeSchedules() throws InterruptedException {
        AtomicReference<String> name = new AtomicReference<>();
        Thread reader = new Thread(() -> assertNotNull(name.get()));
        reader.start();
        name.set("ann");
        reader.join();
    }

    @Test
    void losesItInTheCommonPool() {
        ForkJoinPool.commonPool().execute(() -> fail("lost"));
    }

    @Test
    void losesItWhileTheNextTestRuns() {
        CompletableFuture.runAsync(() -> fail("lost"), CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS));
    }

    @Test
    void passesAfterwards() throws InterruptedException {
        TimeUnit.SECONDS.sleep(1);
    }

    @Test
    void waitsForNothingAndLosesIt() {
        CompletableFuture.runAsync(() -> fail("lost"));
    }
}
