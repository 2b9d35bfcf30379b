package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static dev.heddle.jvm.testing.Simulation.unchecked;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Lists of threads show the live threads of the calling process. */
@ExtendWith(Rewritten.class)
class ThreadListTest {
    /** Checks the note of each of two processes, which have a thread that sleeps, one that has ended, and a new one. */
    private static void assertEachNotes(String expected, Simulation.Program program) {
        assertEquals(expected + "\n" + expected, new Simulation(2, () -> {
            start("sleeper", ThreadListTest::sleeps);
            start("ended", () -> {}).join();
            Thread.sleep(1_000);
            Thread daemon = new Thread(() -> {}, "new");
            daemon.setDaemon(true);
            daemon.start();
            program.run();
        }).transcript());
    }

    private static void sleeps() throws InterruptedException {
        Thread.sleep(10_000);
    }

    private static List<String> names(Thread[] threads, int count) {
        return Stream.of(threads).limit(count).map(Thread::getName).toList();
    }

    @Test
    void stackTraces() {
        assertEachNotes("[main, sleeper, new] sleeps", () -> {
            Thread[] threads = Thread.getAllStackTraces().keySet().toArray(new Thread[0]);
            note(names(threads, threads.length) + " " + Thread.getAllStackTraces().get(threads[1])[0].getMethodName());
        });
    }

    @Test
    void enumerations() {
        assertEachNotes("3 [main, sleeper, new] 2", () -> {
            Thread[] threads = new Thread[100];
            note(Thread.activeCount() + " " + names(threads, Thread.enumerate(threads)) + " "
                    + Thread.enumerate(new Thread[2]));
        });
    }

    @Test
    void aThreadOfTheApplicationSeesTheMainThread() {
        assertEquals("[main, own]", transcript(() -> start("own", () -> {
            Thread[] threads = new Thread[100];
            note(names(threads, Thread.enumerate(threads)));
        }).join()));
    }

    @Test
    void management() {
        assertEachNotes("[3, 1, 3, 4] [main RUNNABLE, sleeper TIMED_WAITING, new RUNNABLE]", () -> {
            ThreadMXBean bean = ManagementFactory.getThreadMXBean();
            long[] ids = bean.getAllThreadIds();
            assertArrayEquals(Thread.getAllStackTraces().keySet().stream().mapToLong(Thread::threadId).toArray(), ids);
            assertEquals("sleeper", bean.getThreadInfo(ids[1]).getThreadName());
            assertEquals(-1, bean.getThreadCpuTime(ids[1]));
            assertNull(bean.getThreadInfo(1));
            note(List.of(bean.getThreadCount(), bean.getDaemonThreadCount(), bean.getPeakThreadCount(),
                    bean.getTotalStartedThreadCount()) + " "
                    + Stream.of(bean.dumpAllThreads(true, true))
                            .map(info -> info.getThreadName() + " " + info.getThreadState()).toList());
        });
    }

    @Test
    @SuppressWarnings("removal")
    void aGroupHasOnlyItsOwnThreadsAndCanBeDestroyedAfterTheirEnd() {
        assertEquals("[a, b] [a]\n0 null", transcript(() -> {
            ThreadGroup outer = new ThreadGroup("outer");
            Thread a = new Thread(outer, unchecked(ThreadListTest::sleeps), "a");
            Thread b = new Thread(new ThreadGroup(outer, "inner"), unchecked(ThreadListTest::sleeps), "b");
            a.start();
            b.start();
            Thread.sleep(1_000);
            Thread[] threads = new Thread[100];
            note(names(threads, outer.enumerate(threads)) + " " + names(threads, outer.enumerate(threads, false)));
            a.join();
            b.join();
            outer.destroy();
            note(outer.activeCount() + " " + b.getThreadGroup());
        }));
    }

    @Test
    void theManagementBeanFindsThreadsThatWaitForEachOther() {
        assertEquals("null\n2 null", transcript(() -> {
            ThreadMXBean bean = ManagementFactory.getThreadMXBean();
            List<Lock> locks = List.of(new ReentrantLock(), new ReentrantLock());
            for (int i : List.of(0, 1)) {
                start("t" + i, () -> {
                    locks.get(i).lock();
                    Thread.sleep(1_000);
                    if (locks.get(1 - i).tryLock(1, TimeUnit.MINUTES)) {
                        locks.get(1 - i).unlock();
                    }
                });
            }
            note(bean.findDeadlockedThreads());
            Thread.sleep(2_000);
            note(bean.findDeadlockedThreads().length + " " + bean.findMonitorDeadlockedThreads());
        }));
    }
}
