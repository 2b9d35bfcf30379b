package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.pool.Pool;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.thread.WorkerPool.Style;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Threads that will wait forever are reported, with their stacks. */
@ExtendWith(Rewritten.class)
class DeadlockTest {
    /** Returns the transcript without the numbers of lines and lambdas. */
    private static String report(Simulation.Program main) {
        return transcript(main).replaceAll("\\(DeadlockTest.java:\\d+\\)|\\$\\d+", "");
    }

    private static void monitorFirst(Object monitor, Lock lock) throws InterruptedException {
        synchronized (monitor) {
            Thread.sleep(1_000);
            lock.lock();
        }
    }

    private static void lockFirst(Object monitor, Lock lock) throws InterruptedException {
        lock.lock();
        Thread.sleep(2_000);
        synchronized (monitor) {
            note("unreachable");
        }
    }

    @Test
    void twoThreadsTakeTwoLocksInOppositeOrders() {
        assertEquals("""
                deadlock: n1/b waits for n1/a at DeadlockTest.lockFirst, \
                and n1/a waits for n1/b at DeadlockTest.monitorFirst
                n1/b STACK DeadlockTest.lockFirst < \
                DeadlockTest.lambda$twoThreadsTakeTwoLocksInOppositeOrders
                n1/a STACK DeadlockTest.monitorFirst < \
                DeadlockTest.lambda$twoThreadsTakeTwoLocksInOppositeOrders""", report(() -> {
            Object monitor = new Object();
            Lock lock = new ReentrantLock();
            start("a", () -> monitorFirst(monitor, lock));
            start("b", () -> lockFirst(monitor, lock));
        }));
    }

    @Test
    void aThreadJoinsAThreadThatNeedsItsLock() {
        String report = report(() -> {
            synchronized (this) {
                start("child", () -> lockFirst(this, new ReentrantLock())).join();
            }
        });
        assertTrue(report.matches("(?s)deadlock: n1/child waits for n1 at .*, and n1 waits for n1/child at .*"),
                report);
    }

    private static void awaitOwnPool(Executor pool) {
        FutureTask<String> inner = new FutureTask<>(() -> "inner");
        pool.execute(inner);
        Simulation.unchecked(inner::get).run();
    }

    @Test
    void allThreadsOfAnExecutorWaitForItsQueue() {
        assertEquals("""
                deadlock: all threads of the pool of n1/pool-1-thread-1 are blocked on tasks queued in the same pool: \
                n1/pool-1-thread-1 at DeadlockTest.awaitOwnPool
                n1/pool-1-thread-1 STACK DeadlockTest.awaitOwnPool < \
                DeadlockTest.lambda$allThreadsOfAnExecutorWaitForItsQueue""", report(() -> {
            Executor pool = Executors.newFixedThreadPool(1);
            pool.execute(() -> awaitOwnPool(pool));
        }));
    }

    @Test
    void allThreadsOfADispatcherWaitForItsQueue() {
        assertEquals("""
                deadlock: all threads of dispatcher are blocked on tasks queued in the same pool: \
                n1 at DeadlockTest.awaitOwnPool
                n1 STACK DeadlockTest.awaitOwnPool < \
                DeadlockTest.lambda$allThreadsOfADispatcherWaitForItsQueue""", report(() -> {
            Executor pool = new Pool(SimulatedProcess.current(), new Pool.Kind("dispatcher", 1, Style.FIXED));
            pool.execute(() -> awaitOwnPool(pool));
        }));
    }

    @Test
    void idleThreadsAndWaitsWithATimeoutAreNoDeadlock() {
        assertEquals("gave up at 101s\nunreachable", report(() -> {
            Executor pool = Executors.newFixedThreadPool(2);
            pool.execute(() -> awaitOwnPool(pool));
            Object monitor = new Object();
            Lock lock = new ReentrantLock();
            start("b", () -> lockFirst(monitor, lock));
            synchronized (monitor) {
                Thread.sleep(1_000);
                noteTime(lock.tryLock(100, SECONDS) ? "locked" : "gave up");
            }
        }));
    }

    @Test
    void aWaitOnTheMonitorOfAThreadIsNoJoin() {
        assertEquals("woken\nwoken", report(() -> {
            Thread[] threads = new Thread[2];
            for (int i = 0; i < threads.length; i++) {
                int other = 1 - i;
                threads[i] = start("t" + i, () -> {
                    Thread.sleep(1);
                    synchronized (threads[other]) {
                        threads[other].wait();
                    }
                    note("woken");
                });
            }
            Thread.sleep(1_000);
            for (Thread thread : threads) {
                synchronized (thread) {
                    thread.notifyAll();
                }
            }
        }).replaceAll("n1\\S* ", ""));
    }

    @Test
    void aThreadMayWaitOnItselfOrJoinItself() {
        assertEquals("", report(() -> {
            start("waits", () -> {
                synchronized (Thread.currentThread()) {
                    Thread.currentThread().wait();
                }
            });
            start("joins", () -> Thread.currentThread().join());
        }));
    }
}
