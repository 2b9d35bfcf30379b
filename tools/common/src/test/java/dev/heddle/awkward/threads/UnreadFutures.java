package dev.heddle.awkward.threads;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that pass without Heddle, although a task throws. Those whose names begin with "asks" get a question. */
class UnreadFutures {
    private final ExecutorService pool = Executors.newFixedThreadPool(2);
    private final CountDownLatch reached = new CountDownLatch(1);

    @AfterEach
    void close() throws InterruptedException {
        pool.shutdown();
        pool.awaitTermination(1, TimeUnit.MINUTES);
    }

    @Test
    void asksAboutAnException() {
        pool.submit(() -> Integer.parseInt("one"));
    }

    @Test
    void asksAboutAnExceptionAfterAnEarlierTaskWasCancelled() throws InterruptedException {
        ExecutorService single = Executors.newSingleThreadExecutor();
        Future<?> earlier = single.submit(() -> untilInterrupted(() -> {}));
        reached.await();
        earlier.cancel(true);
        single.submit(() -> Integer.parseInt("one"));
        single.shutdown();
    }

    @Test
    void asksAboutAnExceptionAfterAnEarlierForkJoinTaskWasInterrupted() throws InterruptedException {
        ForkJoinPool single = new ForkJoinPool(1);
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        Future<?> earlier = single.submit(() -> {
            worker.complete(Thread.currentThread());
            untilInterrupted(() -> {});
        });
        worker.join().interrupt();
        assertDoesNotThrow(() -> earlier.get());
        single.submit(() -> Integer.parseInt("one"));
        single.shutdown();
        single.awaitTermination(1, TimeUnit.MINUTES);
    }

    @Test
    void asksAboutAnExceptionBeforeACancellation() throws InterruptedException {
        Future<?> worker = pool.submit(() -> Integer.parseInt("one"));
        close();
        worker.cancel(true);
    }

    @Test
    void asksAboutAnAssertionBeforeACallback() throws InterruptedException {
        CompletableFuture.runAsync(() -> fail("lost")).whenComplete((any, thrown) -> reached.countDown());
        reached.await();
    }

    @Test
    void asksAboutAnAssertionInTheCallbackOfAFailedStage() {
        CompletableFuture.failedFuture(new IOException("closed")).whenComplete((any, thrown) -> fail("lost"));
    }

    @Test
    void asksAboutAnAssertionThatIsHandedOver() {
        CompletableFuture<Void> result = new CompletableFuture<>();
        pool.execute(() -> {
            try {
                fail("lost");
            } catch (AssertionError e) {
                result.completeExceptionally(e);
            }
        });
    }

    @Test
    void asksAboutAnAssertionAfterShutdownNow() throws InterruptedException {
        pool.submit(() -> untilInterrupted(() -> fail("interrupted")));
        reached.await();
        pool.shutdownNow();
    }

    @Test
    void asksAboutAnAssertionThatEndsAnInterruptedThread() throws InterruptedException {
        pool.execute(() -> untilInterrupted(() -> fail("interrupted")));
        reached.await();
        pool.shutdownNow();
    }

    @Test
    void asksAboutAnAssertionInALoser() throws Exception {
        assertEquals(1, pool.invokeAny(List.<Callable<Integer>>of(() -> 1, () -> fail("loser"))));
    }

    @Test
    void dropsALoser() throws Exception {
        assertEquals(1, pool.invokeAny(winnerAndLoser()));
    }

    @Test
    void dropsALoserInForkJoinPools() throws Exception {
        ForkJoinPool own = new ForkJoinPool(2);
        assertEquals(1, own.invokeAny(winnerAndLoser()));
        own.shutdown();
        assertEquals(1, ForkJoinPool.commonPool().invokeAny(winnerAndLoser()));
    }

    @Test
    void stopsATask() throws InterruptedException {
        pool.submit(() -> untilInterrupted(() -> Integer.parseInt("one")));
        reached.await();
        pool.shutdownNow();
    }

    @Test
    void cancelsAStage() throws InterruptedException {
        Semaphore cancelled = new Semaphore(0);
        CompletableFuture<Integer> stage = CompletableFuture.supplyAsync(() -> {
            reached.countDown();
            cancelled.acquireUninterruptibly();
            return Integer.parseInt("one");
        }, pool);
        reached.await();
        stage.cancel(false);
        cancelled.release();
    }

    @Test
    void submitsAfterShutdown() {
        ExecutorService closed = Executors.newSingleThreadExecutor();
        closed.shutdown();
        pool.submit(() -> closed.submit(() -> {}));
    }

    @Test
    void logsAnException() throws InterruptedException {
        CompletableFuture.supplyAsync(() -> Integer.parseInt("one")).whenComplete((any, thrown) -> reached.countDown());
        reached.await();
    }

    @Test
    void failsAPendingRequest() {
        new CompletableFuture<>().completeExceptionally(new IOException("closed"));
    }

    @Test
    void readsAnAssertionThatIsHandedOver() {
        CompletableFuture<Void> result = new CompletableFuture<>();
        pool.execute(() -> result.completeExceptionally(new AssertionError("expected")));
        assertThrows(ExecutionException.class, result::get);
    }

    @Test
    void readsOneOfManyExceptions() {
        assertThrows(NumberFormatException.class,
                () -> IntStream.range(0, 8).parallel().forEach(i -> Integer.parseInt("one")));
    }

    @Test
    void readsAMinimalStage() {
        assertEquals(1, CompletableFuture.completedStage("one").thenApplyAsync(Integer::parseInt)
                .exceptionally(thrown -> 1).toCompletableFuture().join());
    }

    private static List<Callable<Integer>> winnerAndLoser() {
        return List.of(() -> 1, () -> Integer.parseInt("one"));
    }

    private void untilInterrupted(Runnable afterwards) {
        reached.countDown();
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            afterwards.run();
        }
    }
}
