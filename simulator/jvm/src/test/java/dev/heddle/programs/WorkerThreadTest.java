package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static dev.heddle.jvm.testing.Simulation.unchecked;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.jvm.pool.Pool;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.thread.Carrier;
import dev.heddle.jvm.thread.WorkerPool;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The stand-ins for the threads of dispatchers and of the common pool. */
@ExtendWith(Rewritten.class)
class WorkerThreadTest {
    @Test
    void aReadLockBelongsOnlyToTheWorkerThatTookIt() {
        Simulation simulation = new Simulation(() -> {
            ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
            // The lock knows its first reader by its object, and the others by their ids.
            lock.readLock().tryLock();
            Thread reader = CompletableFuture
                    .supplyAsync(() -> lock.readLock().tryLock() ? Thread.currentThread() : null).join();
            note(CompletableFuture.supplyAsync(
                    () -> (Thread.currentThread() == reader ? "same " : "other ") + lock.getReadHoldCount()).join());
        });

        assertEquals(Set.of("same 1", "other 0"), simulation.distinctTranscripts(20));
    }

    @Test
    void aVirtualWorkerCanBeJoined() {
        assertEquals("false", transcript(() -> {
            CompletableFuture<Thread> worker = new CompletableFuture<>();
            new Pool(SimulatedProcess.current(), new WorkerPool.Kind("virtual", 1, WorkerPool.Style.VIRTUAL))
                    .execute(unchecked(() -> {
                        worker.complete(Thread.currentThread());
                        Thread.sleep(1_000);
                    }));
            worker.join().join();
            note(worker.join().isAlive());
        }));
    }

    @Test
    void aTaskOfTheCommonPoolRunsOnAForkJoinWorkerAndCanFork() {
        assertEquals("true", transcript(() -> {
            CompletableFuture<Boolean> forked = new CompletableFuture<>();
            ForkJoinPool.commonPool().execute(() -> {
                boolean isWorker = Thread.currentThread() instanceof ForkJoinWorkerThread worker
                        && worker.getPool() == ForkJoinPool.commonPool();
                // The task is forked and never joined, so it runs only if a worker takes it from the queue.
                ForkJoinTask<?> _ = ForkJoinTask.adapt(() -> forked.complete(isWorker)).fork();
            });
            note(forked.join());
        }));
    }

    @Test
    void anInterruptClosesTheSocketOfAVirtualWorker() {
        assertEquals("Closed by interrupt", transcript(() -> {
            CompletableFuture<String> outcome = new CompletableFuture<>();
            new Pool(SimulatedProcess.current(), new WorkerPool.Kind("virtual", 1, WorkerPool.Style.VIRTUAL))
                    .execute(() -> {
                        try (ServerSocket server = new ServerSocket(0)) {
                            server.setSoTimeout(1_000);
                            Thread.currentThread().interrupt();
                            server.accept().close();
                        } catch (IOException e) {
                            outcome.complete(e.getMessage());
                        }
                    });
            note(outcome.join());
        }));
    }

    @Test
    void anObserverSeesNoIdInTheTextOfAThread() {
        assertEquals("Thread[#,poller", transcript(() -> {
            String text = Carrier.withoutEffect(new Thread("poller")::toString);
            note(text.substring(0, text.indexOf("poller") + "poller".length()));
        }));
    }
}
