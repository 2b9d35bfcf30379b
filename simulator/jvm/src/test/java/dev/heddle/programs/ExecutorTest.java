package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The JDK's pools and timers belong to a process, and run in simulated time. */
@ExtendWith(Rewritten.class)
class ExecutorTest {
    private static void sleepOn(Executor executor, int tasks) {
        for (int i = 0; i < tasks; i++) {
            executor.execute(Simulation.unchecked(() -> {
                Thread.sleep(2_000);
                noteTime("done");
            }));
        }
    }

    @Test
    void aPoolHasItsSize() {
        String threeAtOnce = "done at 2s\ndone at 2s\ndone at 2s\ndone at 4s";
        assertEquals(threeAtOnce, transcript(() -> sleepOn(Executors.newFixedThreadPool(3), 4)));
        assertEquals(threeAtOnce, transcript(() -> sleepOn(new ForkJoinPool(3), 4)));
        assertEquals(threeAtOnce, transcript(() -> sleepOn(ForkJoinPool.commonPool(), 4)));
    }

    public static final class Workers implements ForkJoinPool.ForkJoinWorkerThreadFactory {
        static final class Worker extends ForkJoinWorkerThread {
            Worker(ForkJoinPool pool) {
                super(pool);
            }
        }

        @Override
        public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
            return new Worker(pool);
        }
    }

    @Test
    void theCommonPoolUsesItsConfiguredFactory() {
        assertEquals("Workers Worker", transcript(() -> {
            System.setProperty("java.util.concurrent.ForkJoinPool.common.threadFactory", Workers.class.getName());
            Thread worker = CompletableFuture.supplyAsync(Thread::currentThread).get();
            note(ForkJoinPool.commonPool().getFactory().getClass().getSimpleName() + " "
                    + worker.getClass().getSimpleName());
        }));
    }

    @Test
    void everyMachineHasFourProcessors() {
        assertEquals("4 3 4", transcript(() -> note(Runtime.getRuntime().availableProcessors() + " "
                + ForkJoinPool.getCommonPoolParallelism() + " " + new ForkJoinPool().getParallelism())));
    }

    @Test
    void scheduledTasksRunWhenTheyAreDue() {
        assertEquals("tick at 1s\ntick at 4s\ntimer at 5s\ntick at 7s", transcript(() -> {
            ScheduledExecutorService pool = Executors.newScheduledThreadPool(2);
            Future<?> ticks = pool.scheduleAtFixedRate(() -> noteTime("tick"), 1, 3, SECONDS);
            pool.schedule(() -> ticks.cancel(false), 8, SECONDS);
            new java.util.Timer().schedule(new TimerTask() {
                @Override
                public void run() {
                    noteTime("timer");
                }
            }, 5_000);
        }));
    }

    @Test
    void theTimeoutsOfFuturesUseSimulatedTime() {
        assertEquals("TimeoutException at 1s\ndefault at 2s\nlater at 3s\nin time at 3s", transcript(() -> {
            new CompletableFuture<>().orTimeout(1, SECONDS)
                    .whenComplete((result, thrown) -> noteTime(thrown.getClass().getSimpleName()));
            new CompletableFuture<>().completeOnTimeout("default", 2, SECONDS).thenAccept(Simulation::noteTime);
            noteTime(CompletableFuture.supplyAsync(() -> {
                noteTime("later");
                return "in time";
            }, CompletableFuture.delayedExecutor(3, SECONDS)).orTimeout(4, SECONDS).join());
        }));
    }

    @Test
    void parallelStreamsUseSeveralThreadsAndFollowTheSeed() {
        Simulation simulation = new Simulation(() -> {
            Set<String> threads = new ConcurrentSkipListSet<>();
            note(IntStream.range(0, 16).parallel().peek(i -> {
                threads.add(Thread.currentThread().getName());
                LockSupport.parkNanos(SECONDS.toNanos(1));
            }).sum() + " by " + threads.size());
        });
        assertEquals("120 by 4", simulation.transcript());
        List<String> transcripts = simulation.withSteps().transcripts(1, 2, 1);
        assertEquals(transcripts.get(0), transcripts.get(2));
    }

    @Test
    void asynchronousFilesUseTheThreadsOfTheirProcess(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("data"), "four");
        assertEquals("4\n4", new Simulation(2, () -> {
            try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(file)) {
                note(channel.read(ByteBuffer.allocate(8), 0).get());
            }
        }).transcript());
    }

    @Test
    void theThreadsForDelaysAndFilesAreDaemons(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("data"), "four");
        assertEquals("true true", delayRunsOnDaemon() + " " + readRunsOnDaemon(file), "without Heddle");
        assertEquals("true true", transcript(() -> note(delayRunsOnDaemon() + " " + readRunsOnDaemon(file))));
    }

    private static boolean delayRunsOnDaemon() {
        Executor delayer = CompletableFuture.delayedExecutor(0, SECONDS, Runnable::run);
        return CompletableFuture.supplyAsync(() -> Thread.currentThread().isDaemon(), delayer).join();
    }

    private static boolean readRunsOnDaemon(Path file) throws IOException {
        CompletableFuture<Boolean> daemon = new CompletableFuture<>();
        try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(file)) {
            channel.read(ByteBuffer.allocate(8), 0, null, new CompletionHandler<Integer, Void>() {
                @Override
                public void completed(Integer count, Void none) {
                    daemon.complete(Thread.currentThread().isDaemon());
                }

                @Override
                public void failed(Throwable cause, Void none) {
                    daemon.completeExceptionally(cause);
                }
            });
            return daemon.join();
        }
    }

    /** Every JDK must take the same steps at the same times. */
    @Test
    void theStepsAreTheSameOnEveryJdk() {
        assertEquals("""
                0 boot n1
                78000 run n1/CompletableFutureDelayScheduler start#1
                1000000000 fire n1/CompletableFutureDelayScheduler wake-up #1
                1000006000 run n1 Future#1
                1000011000 run n1 resume#1
                7
                2000000000 fire n1/CompletableFutureDelayScheduler wake-up #2
                2000003000 run n1/pool-1-thread-1 start#1
                2000007000 run n1 resume#2
                slow
                2000009000 run n1/pool-1-thread-1 resume#1
                2000019000 run n1 resume#3
                true
                6000011000 fire n1/CompletableFutureDelayScheduler wake-up #3""", new Simulation(() -> {
            ExecutorService pool = Executors.newCachedThreadPool();
            CompletableFuture<String> slow = CompletableFuture.supplyAsync(
                    () -> "slow", CompletableFuture.delayedExecutor(2, SECONDS, pool));
            note(slow.copy().completeOnTimeout("default", 1, SECONDS).thenApplyAsync(String::length).get());
            note(slow.orTimeout(5, SECONDS).get());
            pool.shutdown();
            note(pool.awaitTermination(1, SECONDS));
        }).withSteps().transcripts(1).get(0));
    }

    @Test
    void anInterruptEndsTheWaitForTheCommonPoolsTermination() {
        assertEquals("interrupted at 1s", transcript(() -> {
            ForkJoinPool.commonPool().execute(Simulation.unchecked(() -> Thread.sleep(5_000)));
            Thread waiter = Simulation.start("waiter", () -> {
                try {
                    note(ForkJoinPool.commonPool().awaitTermination(1, TimeUnit.MINUTES));
                } catch (InterruptedException e) {
                    noteTime("interrupted");
                }
            });
            Thread.sleep(1_000);
            waiter.interrupt();
        }));
    }

    @Test
    void tasksThatAwaitQuiescenceDoNotWaitForEachOther() {
        assertEquals("true at 1s\ntrue at 1s", transcript(() -> {
            for (int i = 0; i < 2; i++) {
                ForkJoinPool.commonPool().execute(Simulation.unchecked(() -> {
                    Thread.sleep(1_000);
                    noteTime(ForkJoinPool.commonPool().awaitQuiescence(1, TimeUnit.MINUTES));
                }));
            }
        }));
    }
}
