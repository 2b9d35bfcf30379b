package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.unchecked;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.jvm.fiber.Fibers;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The cases in which a continuation cannot yield, or could differ from a thread. Both kinds must behave alike. */
@ExtendWith(Rewritten.class)
class FiberTest {
    private int depth;

    private static String onBothKinds(Simulation simulation) {
        String ofFibers = simulation.transcript();
        System.setProperty(Fibers.REAL_THREADS, "true");
        try {
            assertEquals(ofFibers, simulation.transcript());
        } finally {
            System.clearProperty(Fibers.REAL_THREADS);
        }
        return ofFibers;
    }

    private static String onBothKinds(Simulation.Program main) {
        return onBothKinds(new Simulation(main));
    }

    @Test
    void theOperatingSystemStartsNoThreadForASimulatedOne() {
        long before = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount();
        new Simulation(() -> {
            for (int i = 0; i < 1_000; i++) {
                start("sleeper", () -> Thread.sleep(1_000));
            }
        }).transcripts(1);
        long started = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount() - before;
        assertTrue(started < 100, started + " threads were started");
    }

    private static final class Labelled extends Thread {
        private final String label;

        Labelled(String label, Runnable code) {
            super(code);
            this.label = label;
        }
    }

    @Test
    void aSubclassIsTheCurrentThreadAndKeepsItsMonitor() {
        assertEquals("a true at 1s\nb true at 2s", onBothKinds(() -> {
            Object lock = new Object();
            for (String label : List.of("a", "b")) {
                new Labelled(label, unchecked(() -> {
                    synchronized (lock) {
                        Thread.sleep(1_000);
                        noteTime(((Labelled) Thread.currentThread()).label + " " + Thread.holdsLock(lock));
                    }
                })).start();
                Thread.sleep(100);
            }
        }));
    }

    /** A class whose initializer is real, and so has a native frame below it, if {@link OwnLoader} defines it. */
    public static final class SlowToInitialize {
        static {
            try {
                Thread.sleep(2_000);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        private SlowToInitialize() {}
    }

    private static final class OwnLoader extends ClassLoader {
        OwnLoader() {
            super(null);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream in = FiberTest.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    private static void sleepBelowNativeFrame() throws ClassNotFoundException {
        Class.forName(SlowToInitialize.class.getName(), true, new OwnLoader());
    }

    @Test
    void othersRunWhileThreadsWaitBelowNativeFrames() {
        assertEquals("main at 1s\na at 2s\nb at 3s\na at 4s", onBothKinds(() -> {
            start("a", () -> {
                sleepBelowNativeFrame();
                noteTime("a");
                Thread.sleep(2_000);
                noteTime("a");
            });
            start("b", () -> {
                Thread.sleep(1_000);
                sleepBelowNativeFrame();
                noteTime("b");
            });
            Thread.sleep(1_000);
            noteTime("main");
        }));
    }

    @Test
    void aCrashEndsAThreadBelowANativeFrame() {
        assertEquals("before", onBothKinds(new Simulation(() -> start("a", () -> {
            note("before");
            sleepBelowNativeFrame();
            note("after");
        })).with("at 1s crash n1")));
    }

    private static void nap() throws InterruptedException {
        Thread.sleep(2_000);
    }

    @Test
    void aSuspendedThreadShowsItsStack() {
        String methods = onBothKinds(() -> {
            Thread sleeper = start("sleeper", FiberTest::nap);
            Thread.sleep(1_000);
            note(Stream.of(sleeper.getStackTrace()).map(StackTraceElement::getMethodName).toList());
        });
        assertTrue(methods.matches("\\[park, (.*, )?nap, .*run]"), methods);
    }

    private static void waitForever() throws InterruptedException {
        Object lock = new Object();
        synchronized (lock) {
            while (!Thread.interrupted()) {
                lock.wait();
            }
        }
    }

    /** A real thread may still be waking its successor when that one reads its stack. */
    @Test
    void aStackDoesNotShowHowTheTurnWasPassed() {
        String tops = onBothKinds(() -> {
            Set<String> methods = new TreeSet<>();
            for (int i = 0; i < 200; i++) {
                Thread other = start("other", i % 2 == 0 ? FiberTest::nap : FiberTest::waitForever);
                Thread.sleep(1);
                methods.add(other.getStackTrace()[0].getMethodName());
            }
            note(methods);
        });
        assertEquals("[park, wait0]", tops);
    }

    /** The JDK asks for the carrier of a thread, and queues the task of a pool's own thread with that thread. */
    @Test
    void aPoolKnowsItsOwnThread() {
        assertEquals("1 0", onBothKinds(() -> {
            try (ForkJoinPool pool = new ForkJoinPool(1)) {
                pool.execute(() -> {
                    pool.execute(() -> {});
                    note(pool.getQueuedTaskCount() + " " + pool.getQueuedSubmissionCount());
                });
                Thread.sleep(1_000);
            }
        }));
    }

    private void retryForever() throws InterruptedException {
        depth++;
        Thread.sleep(0);
        if (depth > 0) {
            retryForever();
        }
    }

    @Test
    void aRecursionThatWaitsAtEachLevelOverflows() {
        assertEquals(List.of("overflow"), new Simulation(() -> start("retrying", () -> {
            try {
                retryForever();
            } catch (StackOverflowError e) {
                note("overflow");
            }
        })).transcripts(1));
    }

    private static int descend(int levels) {
        return levels == 0 ? 0 : 1 + descend(levels - 1);
    }

    /** Fills the stack, and sleeps once a fifth of it is free again. Returns the depth that was reached. */
    @SuppressWarnings("InfiniteRecursion")
    private static int sleepNearEndOfStack(int level) throws InterruptedException {
        int deepest;
        try {
            deepest = sleepNearEndOfStack(level + 1);
        } catch (StackOverflowError full) {
            return level;
        }
        if (level == deepest * 4 / 5) {
            Thread.sleep(1_000);
        }
        return deepest;
    }

    /** Moving a stack to the heap takes more of the stack, in proportion to its frames. */
    @Test
    void aThreadCanWaitWithADeepStack() {
        assertEquals("awake at 1s", onBothKinds(() -> start("deep", () -> {
            sleepNearEndOfStack(0);
            noteTime("awake");
        })));
    }

    @Test
    void aThreadThatCannotBeStartedEndsTheExecution() {
        assertThrows(OutOfMemoryError.class,
                () -> new Simulation(() -> new Thread(null, () -> {}, "huge", 1L << 50).start()).transcripts(1));
    }

    /** Uses reflection, because {@code StructuredTaskScope} is a preview API. */
    private static void forkAndHalt() throws ReflectiveOperationException {
        Class<?> type = Class.forName("java.util.concurrent.StructuredTaskScope");
        Object scope = type.getMethod("open").invoke(null);
        type.getMethod("fork", Runnable.class).invoke(scope, (Runnable) () -> {});
        Runtime.getRuntime().halt(1);
    }

    /** The scope's subtask never begins, so any thread that closes the scope waits forever. */
    @Test
    void anOpenScopeOfAPoolTaskDoesNotOutliveItsExecution() {
        String transcript = HangGuard.call(() -> onBothKinds(() -> {
            ForkJoinPool.commonPool().execute(unchecked(FiberTest::forkAndHalt));
            Thread.sleep(1_000);
        }), () -> 1);
        assertTrue(transcript.contains("tried to exit the JVM"), transcript);
    }

    @Test
    void aThreadGetsTheStackThatItAsksFor() {
        assertEquals("200000",
                onBothKinds(() -> new Thread(null, () -> note(descend(200_000)), "deep", 256 << 20).start()));
    }
}
