package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The locks of {@code synchronized}, with {@code wait} and {@code notify}. */
@ExtendWith(Rewritten.class)
class MonitorTest {
    private static synchronized void holdClass() throws InterruptedException {
        holdAnything();
    }

    private synchronized void holdThis() throws InterruptedException {
        holdAnything();
    }

    private synchronized void throwInside() {
        throw new IllegalStateException();
    }

    private static void holdAnything() throws InterruptedException {
        noteTime("in");
        Thread.sleep(2_000);
    }

    private static void twice(Simulation.Program code) {
        start("a", code);
        start("b", code);
    }

    private static void notifyAll(Object event) {
        note("own notifyAll: " + event);
    }

    /** A thread whose static methods have the names of the JDK's. */
    private static final class Worker extends Thread {
        static void join(Worker other) {
            note("own join");
        }

        public static void sleep(long millis) {
            noteTime("own sleep");
        }
    }

    @Test
    void aStaticMethodThatOnlySharesItsNameIsNotIntercepted() {
        assertEquals("own notifyAll: called\nown notifyAll: referenced\nown join\nown sleep at 0s", transcript(() -> {
            notifyAll("called");
            List.of("referenced").forEach(MonitorTest::notifyAll);
            Worker.join(new Worker());
            Worker.sleep(1_000);
        }));
    }

    @Test
    void aWaitingHolderExcludesOthers() {
        String oneAfterTheOther = "in at 0s\nin at 2s";
        assertEquals(oneAfterTheOther, transcript(() -> twice(this::holdThis)));
        assertEquals(oneAfterTheOther, transcript(() -> twice(MonitorTest::holdClass)));
        assertEquals(oneAfterTheOther, transcript(() -> twice(() -> {
            synchronized (this) {
                holdThis();
            }
        })));
    }

    @Test
    void theLocksOfTheJdksCollectionsCountToo() {
        List<Supplier<Map<String, String>>> maps = List.of(
                ConcurrentHashMap::new, () -> Collections.synchronizedMap(new HashMap<>()));
        for (Supplier<Map<String, String>> factory : maps) {
            assertEquals("in at 0s\nvalue at 2s\nvalue at 2s", transcript(() -> {
                Map<String, String> map = factory.get();
                twice(() -> noteTime(map.computeIfAbsent("key", key -> {
                    Simulation.unchecked(MonitorTest::holdAnything).run();
                    return "value";
                })));
            }));
        }
    }

    @Test
    @Tag("long")
    void aReleasedLockIsFreeWhileItsLastHolderWaits() {
        assertEquals("in at 0s", transcript(() -> {
            assertThrows(IllegalStateException.class, this::throwInside);
            start("other", this::holdThis);
            Thread.sleep(5_000);
        }));
    }

    @Test
    void aThreadHoldsManyLocks() {
        assertEquals("in at 0s\nin at 2s", transcript(() -> twice(() -> {
            synchronized (this) {
                nest(100);
            }
        })));
    }

    private static void nest(int depth) throws InterruptedException {
        synchronized (new Object()) {
            if (depth == 0) {
                holdAnything();
            } else {
                nest(depth - 1);
            }
        }
    }

    @Test
    void waitReleasesOnlyItsOwnLockAndTakesItAgain() {
        assertEquals("notifies at 1s\nnotified at 3s\nouter lock at 3s", transcript(() -> {
            Object outer = new Object();
            Object inner = new Object();
            synchronized (outer) {
                start("blocked", () -> {
                    synchronized (outer) {
                        noteTime("outer lock");
                    }
                });
                start("notifier", () -> {
                    Thread.sleep(1_000);
                    synchronized (inner) {
                        inner.notify();
                        noteTime("notifies");
                        Thread.sleep(2_000);
                    }
                });
                synchronized (inner) {
                    inner.wait();
                    noteTime("notified");
                }
            }
        }));
    }

    @Test
    void notifyWakesOneThreadAndNotifyAllTheOthers() {
        assertEquals("woke at 1s\nwoke at 2s\nwoke at 2s", transcript(() -> {
            Object lock = new Object();
            for (int i = 0; i < 3; i++) {
                start("waiter" + i, () -> {
                    synchronized (lock) {
                        lock.wait();
                        noteTime("woke");
                    }
                });
            }
            for (Runnable signal : List.<Runnable>of(lock::notify, lock::notifyAll)) {
                Thread.sleep(1_000);
                synchronized (lock) {
                    signal.run();
                }
            }
        }));
    }

    @Test
    void waitAndNotifyNeedTheLock() {
        assertEquals("refused twice", transcript(() -> {
            assertThrows(IllegalMonitorStateException.class, () -> wait());
            assertThrows(IllegalMonitorStateException.class, () -> notify());
            note("refused twice");
        }));
    }

    /** The first suspension starts a thread for the engine, and {@link Thread#start} locks the thread and its group. */
    @Test
    void aSuspendedThreadDoesNotHoldTheLocksThatTheJdkTookToSuspendIt() {
        assertEquals("locked at 0s", transcript(() -> {
            Object own = new Object();
            ThreadGroup group = Thread.currentThread().getThreadGroup();
            CompletableFuture.runAsync(() -> {
                // This task runs on the thread that the suspension has started.
                synchronized (Thread.currentThread()) {
                    synchronized (group) {
                        noteTime("locked");
                    }
                }
            });
            synchronized (own) {
                Thread.sleep(5_000);
            }
        }));
    }
}
