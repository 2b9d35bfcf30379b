package dev.heddle.awkward.threads;

import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Passing tests that leave threads behind. Random numbers stand in for races, so that any search varies them. */
class FailingThreads {
    private static final CountDownLatch CLOSED = new CountDownLatch(1);

    private final boolean sometimes = new Random().nextBoolean();
    private final Semaphore signal = new Semaphore(0);
    private int count;

    @AfterAll
    static void close() {
        CLOSED.countDown();
    }

    @Test
    void alwaysDiesAfterTheTest() {
        start(() -> {
            sleep(100);
            throw new IllegalStateException("late");
        });
    }

    @Test
    void sometimesDies() {
        start(() -> Integer.parseInt(sometimes ? "one" : "1"));
    }

    @Test
    void sometimesMissesItsSignal() {
        start(() -> signal.acquireUninterruptibly());
        signal.release(sometimes ? 0 : 1);
    }

    @Test
    void needsAnAbandonedLock() throws InterruptedException {
        Lock lock = new ReentrantLock();
        start(() -> lock.lock()).join();
        start(() -> lock.lock());
    }

    @Test
    void deadlocks() {
        Lock first = new ReentrantLock();
        Lock second = new ReentrantLock();
        start(() -> lockBoth(first, second));
        start(() -> lockBoth(second, first));
    }

    @Test
    void diesInFourWays() {
        start(() -> Integer.parseInt("one"));
        start(() -> Long.parseLong("two"));
        start(() -> Double.parseDouble("three"));
        start(() -> Float.parseFloat("four"));
    }

    @Test
    void racesOnAField() throws InterruptedException {
        Thread other = start(() -> count++);
        count++;
        other.join();
    }

    @Test
    void startsAWorkerLazily() {
        start(() -> {});
        if (sometimes) {
            start(() -> signal.acquireUninterruptibly());
        }
    }

    @Test
    void leavesAnIdlePool() {
        ExecutorService pool = Executors.newFixedThreadPool(1);
        pool.execute(() -> {});
        if (sometimes) {
            pool.shutdown();
        }
    }

    @Test
    void signalsLate() {
        start(() -> signal.acquireUninterruptibly());
        start(() -> {
            sleep(sometimes ? 60_000 : 1);
            signal.release();
        });
    }

    @Test
    void pollsForever() {
        start(() -> {
            while (true) {
                sleep(3_000);
            }
        });
    }

    @Test
    void isStoppedByTheFixture() {
        start(() -> call(() -> {
            if (sometimes) {
                CLOSED.await();
            }
            return null;
        }));
    }

    @Test
    void isInterrupted() {
        start(() -> sleep(1_000)).interrupt();
    }

    @Test
    void hasAHandler() {
        Thread thread = new Thread(() -> Integer.parseInt("one"));
        thread.setUncaughtExceptionHandler((failed, thrown) -> {});
        thread.start();
    }

    private static void lockBoth(Lock first, Lock second) {
        first.lock();
        sleep(1_000);
        second.lock();
    }

    private static Thread start(Runnable code) {
        Thread thread = new Thread(code, "worker");
        thread.start();
        return thread;
    }

    private static void sleep(long millis) {
        call(() -> {
            Thread.sleep(millis);
            return null;
        });
    }

    private static void call(Callable<?> code) {
        try {
            code.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
