package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.testing.Simulation.Program;
import dev.heddle.jvm.thread.Unsimulated;
import java.lang.ref.ReferenceQueue;
import java.nio.channels.Selector;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Waiting takes simulated time, and ends by a timeout, by another thread or by an interrupt. */
@ExtendWith(Rewritten.class)
class WaitingTest {
    /** Returns the ways to wait for seven seconds that end with an exception if the thread is interrupted. */
    private static Map<String, Program> waits() {
        Map<String, Program> waits = new TreeMap<>();
        waits.put("sleep", () -> Thread.sleep(7_000));
        waits.put("TimeUnit.sleep", () -> SECONDS.sleep(7));
        waits.put("latch", () -> new CountDownLatch(1).await(7, SECONDS));
        waits.put("semaphore", () -> new Semaphore(0).tryAcquire(7, SECONDS));
        waits.put("linked queue", () -> new LinkedBlockingQueue<>().poll(7, SECONDS));
        waits.put("synchronous queue", () -> new SynchronousQueue<>().poll(7, SECONDS));
        waits.put("transfer queue", () -> new LinkedTransferQueue<>().poll(7, SECONDS));
        waits.put("reference queue", () -> new ReferenceQueue<>().remove(7_000));
        waits.put("future", () -> timesOut(() -> new CompletableFuture<>().get(7, SECONDS)));
        waits.put("task", () -> timesOut(() -> new FutureTask<>(() -> 1).get(7, SECONDS)));
        waits.put("barrier", () -> timesOut(() -> new CyclicBarrier(2).await(7, SECONDS)));
        waits.put("exchanger", () -> timesOut(() -> new Exchanger<>().exchange(1, 7, SECONDS)));
        waits.put("phaser", () -> timesOut(() -> new Phaser(1).awaitAdvanceInterruptibly(0, 7, SECONDS)));
        waits.put("join", () -> start("idle", () -> new CountDownLatch(1).await()).join(7_000));
        waits.put("pool", () -> Executors.newCachedThreadPool().awaitTermination(7, SECONDS));
        waits.put("wait", () -> {
            Object lock = new Object();
            synchronized (lock) {
                lock.wait(7_000);
            }
        });
        waits.put("condition", () -> {
            Lock lock = new ReentrantLock();
            lock.lock();
            lock.newCondition().awaitUntil(new Date(System.currentTimeMillis() + 7_000));
        });
        return waits;
    }

    private static void timesOut(Program wait) throws Exception {
        try {
            wait.run();
            note("no timeout");
        } catch (TimeoutException expected) {
            // The caller looks at the clock.
        }
    }

    @Test
    void everyTimeoutIsExact() {
        // The second reading of the clock takes one nanosecond.
        waits().forEach((name, wait) -> assertEquals("7000000001", transcript(() -> {
            long start = System.nanoTime();
            wait.run();
            note(System.nanoTime() - start);
        }), name));
    }

    @Test
    void anInterruptEndsEveryWait() {
        waits().forEach((name, wait) -> assertEquals("interrupted, status false at 2s", transcript(() -> {
            Thread waiter = start("waiter", () -> noteInterrupt(wait));
            Thread.sleep(2_000);
            waiter.interrupt();
        }), name));
    }

    @Test
    void anEarlierInterruptPreventsEveryWait() {
        waits().forEach((name, wait) -> assertEquals("interrupted, status false at 0s", transcript(() -> {
            Thread.currentThread().interrupt();
            noteInterrupt(wait);
        }), name));
    }

    private static void noteInterrupt(Program wait) throws Exception {
        try {
            wait.run();
        } catch (InterruptedException e) {
            noteTime("interrupted, status " + Thread.currentThread().isInterrupted());
        }
    }

    @Test
    void anUninterruptibleWaitKeepsTheStatus() {
        assertEquals("seen by main: true\nstatus true at 5s", transcript(() -> {
            Object lock = new Object();
            synchronized (lock) {
                Thread waiter = start("waiter", () -> {
                    synchronized (lock) {
                        noteTime("status " + Thread.interrupted());
                    }
                });
                Thread.sleep(2_000);
                waiter.interrupt();
                Thread.sleep(3_000);
                note("seen by main: " + waiter.isInterrupted());
            }
        }));
    }

    @Test
    void anInterruptStatusDoesNotReachAnotherNode() {
        assertEquals("false\nfalse", new Simulation(2, () -> {
            note(Thread.currentThread().isInterrupted());
            Thread.currentThread().interrupt();
        }).transcript());
    }

    @Test
    void aWaitThatEndsEarlyCancelsItsTimeout() {
        assertEquals("true at 2s\nslept at 12s", transcript(() -> {
            CountDownLatch latch = new CountDownLatch(1);
            start("opener", () -> {
                Thread.sleep(2_000);
                latch.countDown();
            });
            noteTime(latch.await(7, SECONDS));
            Thread.sleep(10_000);
            noteTime("slept");
        }));
    }

    @Test
    void aThreadKeepsOnePermit() {
        assertEquals("first at 0s\nsecond at 7s", transcript(() -> {
            LockSupport.unpark(Thread.currentThread());
            LockSupport.unpark(Thread.currentThread());
            LockSupport.parkNanos(SECONDS.toNanos(7));
            noteTime("first");
            LockSupport.parkNanos(SECONDS.toNanos(7));
            noteTime("second");
        }));
    }

    @Test
    void theLongestTimeoutsDoNotOverflow() {
        assertEquals("waiting at 100s", transcript(() -> {
            List<Program> waits = List.of(
                    () -> Thread.sleep(Long.MAX_VALUE),
                    () -> LockSupport.parkNanos(Long.MAX_VALUE - 1),
                    () -> LockSupport.parkUntil(Long.MAX_VALUE),
                    () -> new CountDownLatch(1).await(Long.MAX_VALUE, SECONDS));
            waits.forEach(wait -> start("waiter", () -> {
                wait.run();
                noteTime("woke");
            }));
            Thread.sleep(100_000);
            noteTime("waiting");
        }));
    }

    @Test
    void aBusyLoopLetsTimePass() {
        assertEquals("flag at 1s\nclock at 2s", transcript(() -> {
            AtomicBoolean flag = new AtomicBoolean();
            start("setter", () -> {
                Thread.sleep(1_000);
                flag.set(true);
            });
            while (!flag.get()) {
                Thread.onSpinWait();
            }
            noteTime("flag");
            long end = System.currentTimeMillis() + 1_000;
            while (System.currentTimeMillis() < end) {
                continue;
            }
            noteTime("clock");
        }));
    }

    @Test
    void waitersLeaveAFairQueueInAnyOrder() {
        int[] arrivalSeconds = {1, 2, 3, 7, 9, 10};
        int[] departureSeconds = {6, 4, 5, 8, 30, 11};
        assertEquals("1 left at 4s\n2 left at 5s\n0 left at 6s\n3 left at 8s\n5 left at 11s\n4 was served at 12s",
                transcript(() -> {
                    SynchronousQueue<String> queue = new SynchronousQueue<>(true);
                    for (int i = 0; i < arrivalSeconds.length; i++) {
                        int waiter = i;
                        start("waiter-" + waiter, () -> {
                            SECONDS.sleep(arrivalSeconds[waiter]);
                            String item = queue.poll(departureSeconds[waiter] - arrivalSeconds[waiter], SECONDS);
                            noteTime(waiter + (item == null ? " left" : " was served"));
                        });
                    }
                    SECONDS.sleep(12);
                    queue.put("item");
                    SECONDS.sleep(1);
                }));
    }

    @Test
    void allClocksShowSimulatedTime() {
        assertEquals("[1767225603000]", transcript(() -> {
            Thread.sleep(3_000);
            LongSupplier reference = System::currentTimeMillis;
            note(new TreeSet<>(List.of(System.currentTimeMillis(), reference.getAsLong(), new Date().getTime(),
                    Instant.now().toEpochMilli(), Clock.systemUTC().millis(), InstantSource.system().millis(),
                    Calendar.getInstance().getTimeInMillis(), ZonedDateTime.now().toInstant().toEpochMilli())));
        }));
    }

    @Test
    @Tag("long")
    void aLongLoopTakesTheTimeThatItIsCharged() {
        assertEquals("done at 3s", transcript(() -> {
            AtomicLong rounds = new AtomicLong();
            while (rounds.get() < 25_000_000) {
                rounds.lazySet(rounds.getPlain() + 1);
            }
            noteTime("done");
        }));
    }

    @Test
    void aLoopThatYieldsTakesTheTimeThatItIsCharged() {
        assertEquals("done at 12s", transcript(() -> {
            for (int i = 0; i < 2_500_000; i++) {
                Thread.yield();
            }
            noteTime("done");
        }));
    }

    @Test
    @Tag("long")
    void timePassesNoFasterForAVeryLongLoop() {
        assertEquals("done at 10s", transcript(() -> {
            for (int i = 0; i < 53_000_000; i++) {
                assertTrue(System.nanoTime() != Long.MIN_VALUE);
            }
            noteTime("done");
        }));
    }

    @Test
    void handoffsBetweenSpinningThreadsDoNotSlowDown() {
        assertEquals("done at 0s\ndone at 0s", transcript(() -> {
            AtomicLong turn = new AtomicLong();
            for (int first : List.of(0, 1)) {
                start("player", () -> {
                    for (int own = first; own < 2_000; own += 2) {
                        while (turn.get() != own) {
                            Thread.yield();
                        }
                        turn.set(own + 1);
                    }
                    noteTime("done");
                });
            }
        }));
    }

    /** The ways in which a thread waits for its turn, and hands the turn on. */
    private static final class Turns {
        private final AtomicLong atomic = new AtomicLong();
        private volatile int visible;
        private int guarded;

        void byField(int own) {
            while (visible != own) {
                // Waits without telling the JVM.
            }
            visible = own + 1;
        }

        void byHint(int own) {
            while (atomic.get() != own) {
                Thread.onSpinWait();
            }
            atomic.set(own + 1);
        }

        void byLock(int own) {
            for (boolean done = false; !done;) {
                synchronized (this) {
                    if (guarded == own) {
                        guarded++;
                        done = true;
                    }
                }
            }
        }
    }

    @Test
    @Tag("long")
    void aHandoffBetweenSpinningThreadsTakesMicroseconds() {
        for (var take : List.<ObjIntConsumer<Turns>>of(Turns::byField, Turns::byHint, Turns::byLock)) {
            for (int players : List.of(2, 3)) {
                assertEquals("true", transcript(() -> {
                    Turns turns = new Turns();
                    long startMillis = System.currentTimeMillis();
                    for (Thread player : IntStream.range(0, players).mapToObj(first -> start("player", () -> {
                        for (int own = first; own < 4_000; own += players) {
                            take.accept(turns, own);
                        }
                    })).toList()) {
                        player.join();
                    }
                    note(System.currentTimeMillis() - startMillis < 30);
                }));
            }
        }
    }

    @Test
    void longWorkWithoutALoopDoesNotPause() {
        assertEquals("0", transcript(() -> {
            long startMillis = System.currentTimeMillis();
            AtomicLong leaves = new AtomicLong();
            for (int depth = 14; depth < 20; depth++) {
                countLeaves(depth, leaves);
                for (int i = 0; i < 30_000; i++) {
                    leaves.incrementAndGet();
                }
            }
            note(System.currentTimeMillis() - startMillis);
        }));
    }

    private static void countLeaves(int depth, AtomicLong leaves) {
        if (depth == 0) {
            leaves.incrementAndGet();
        } else {
            countLeaves(depth - 1, leaves);
            countLeaves(depth - 1, leaves);
        }
    }

    @Test
    @Tag("long")
    void aLoopThatPollsUnderALockLetsTimePass() {
        assertEquals("list at 1s\nblock at 2s", transcript(() -> {
            List<String> lines = Collections.synchronizedList(new ArrayList<>());
            StringBuilder text = new StringBuilder();
            start("writer", () -> {
                Thread.sleep(1_000);
                lines.add("line");
                Thread.sleep(1_000);
                synchronized (text) {
                    text.append("line");
                }
            });
            while (lines.isEmpty()) {
                continue;
            }
            noteTime("list");
            for (boolean empty = true; empty;) {
                synchronized (text) {
                    empty = text.isEmpty();
                }
            }
            noteTime("block");
        }));
    }

    @Test
    void aThreadThatSpinsOnASelectorLetsTimePassSoon() {
        assertEquals("few selects", transcript(() -> {
            try (Selector selector = Selector.open()) {
                int selects = 0;
                for (long start = System.currentTimeMillis(); System.currentTimeMillis() == start; selects++) {
                    selector.selectNow();
                }
                note(selects < 100 ? "few selects" : selects + " selects");
            }
        }));
    }

    /** Starts some threads, and returns the number of rounds after which a loop then pauses. */
    private static int roundsUntilPause(int threads) {
        for (int i = 0; i < threads; i++) {
            new Thread(() -> {}).start();
        }
        int rounds = 0;
        for (long start = System.nanoTime(); System.nanoTime() - start < 400_000;) {
            rounds++;
        }
        return rounds;
    }

    @Test
    void startingThreadsBringsTheNextPauseOfALoopCloser() {
        assertEquals(List.of("sooner"), new Simulation(() -> {
            // The first call lasts until the loop is detected.
            int[] rounds = IntStream.of(0, 0, 250).map(WaitingTest::roundsUntilPause).toArray();
            note(rounds[2] < 0.6 * rounds[1] ? "sooner" : rounds[2] + " rounds instead of " + rounds[1]);
        }).transcripts(1));
    }

    /** Returns a map whose keys all have the hash 0, so that it keeps them in a tree with a read-write lock. */
    private static Map<Object, Long> collidingKeys() {
        Map<Object, Long> map = new ConcurrentHashMap<>(128);
        for (long i = 0; i < 32; i++) {
            map.put(i << Integer.SIZE | i, i);
        }
        return map;
    }

    /** A key that runs code during a lookup. */
    private record SlowKey(Runnable duringLookup) {
        @Override
        public boolean equals(Object other) {
            duringLookup.run();
            return true;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    @Test
    void aWriterOfAMapWaitsForAReaderOutsideOfTheSimulation() {
        assertEquals("removed 0", transcript(() -> {
            Map<Object, Long> map = collidingKeys();
            Thread writer = Thread.currentThread();
            Unsimulated.run(() -> {
                Semaphore reading = new Semaphore(0);
                new Thread(() -> map.get(new SlowKey(() -> {
                    reading.release();
                    while (!(LockSupport.getBlocker(writer) instanceof Map.Entry)) {
                        Thread.onSpinWait();
                    }
                }))).start();
                reading.acquireUninterruptibly();
            });
            note("removed " + map.remove(0L));
        }));
    }

    @Test
    void aWriterOfAMapLetsASimulatedReaderFinish() {
        assertEquals("removed 0", transcript(() -> {
            Map<Object, Long> map = collidingKeys();
            start("reader", () -> map.get(new SlowKey(() -> LockSupport.parkNanos(SECONDS.toNanos(2)))));
            SECONDS.sleep(1);
            note("removed " + map.remove(0L));
        }));
    }
}
