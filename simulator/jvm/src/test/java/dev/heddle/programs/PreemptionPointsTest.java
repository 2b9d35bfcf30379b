package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.library.Library;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.testing.Simulation.Program;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The operations that a schedule can name, in the application, in libraries and in the JDK. */
@ExtendWith(Rewritten.class)
class PreemptionPointsTest {
    private static final VarHandle CELLS = MethodHandles.arrayElementVarHandle(int[].class);
    private static final String PUT = "jdk:ConcurrentHashMap.putVal";
    private static final Object MONITOR = new Object();

    private static final class Counter extends AtomicInteger {
        private static final long serialVersionUID = 1;
    }

    /** Returns a location relative to the current line of a calling method. */
    private static String line(int frame, int offset) {
        return "PreemptionPointsTest.java:" + (new Throwable().getStackTrace()[frame].getLineNumber() + offset);
    }

    private static boolean stopsAt(String point, Program code) {
        return new Simulation(() -> start("a", code)).with("at 0s preempt n1/a at " + point).withSteps()
                .transcripts(1).get(0).contains("resume at ");
    }

    private static void assertStopsOnThisLine(Program code) {
        assertTrue(stopsAt(line(2, 0), code));
    }

    private static void together(Program a, Program b) throws InterruptedException {
        for (Thread thread : List.of(start("a", a), start("b", b))) {
            thread.join();
        }
    }

    @Test
    void theApplicationStopsAtEachKindOfSynchronization() {
        int[] cells = {0};
        assertStopsOnThisLine(() -> CELLS.getAndAdd(cells, 0, 1));
        assertStopsOnThisLine(() -> new Thread().start());
        assertStopsOnThisLine(() -> new Thread().interrupt());
        assertStopsOnThisLine(() -> note(new Thread().isAlive()));
        assertStopsOnThisLine(() -> cells.notifyAll());
        assertStopsOnThisLine(() -> cells.wait(1));
        assertStopsOnThisLine(() -> new Properties().setProperty("key", "value"));
        assertStopsOnThisLine(() -> new Vector<String>().addElement("element"));
        assertStopsOnThisLine(() -> new StringBuffer().append(1L));
        assertStopsOnThisLine(() -> new Counter().incrementAndGet());
        assertStopsOnThisLine(new AtomicInteger()::incrementAndGet);
    }

    @Test
    void aLoopStopsAtArraysUntilItCountsAsAComputation() {
        long[] numbers = new long[1_000];
        String write = line(1, 3);
        Program fill = () -> {
            for (int i = 0; i < numbers.length; i++) {
                numbers[i] = i;
            }
        };
        assertTrue(stopsAt(write + " #100", fill));
        assertFalse(stopsAt(write + " #900", fill));
    }

    private static Set<String> counts(boolean safely) {
        return new Simulation(() -> {
            Library library = new Library();
            Program increment = safely ? library::incrementSafely : library::increment;
            together(increment, increment);
            note(library.count());
        }).with("at 0s preempt n1/a at " + Library.INCREMENT).distinctTranscripts(10);
    }

    @Test
    void theNotesShowBothSidesOfARaceInALibrary() {
        String notes = String.join("\n", new Simulation(() -> {
            Library library = new Library();
            together(library::increment, library::increment);
        }).with("at 0s preempt n1/a at " + Library.INCREMENT).withStepNotes().distinctTranscripts(10));

        assertTrue(notes.contains("reads the field count that n1/a is about to change (in Library.count:"), notes);
        assertTrue(notes.contains("that n1/a is about to change (in Library.increment:17)"), notes);
    }

    @Test
    void aLibraryLosesAnUpdateWithoutADataRace() {
        assertEquals(Set.of("1", "2"), counts(false));
    }

    @Test
    void aSpinLockGivesWayToItsPreemptedHolder() {
        assertEquals(Set.of("2"), counts(true));
    }

    @Test
    void aLibraryStopsOnlyAtConcurrentCollections() {
        assertTrue(stopsAt(Library.PUT, () -> Library.put(new ConcurrentHashMap<>())));
        assertFalse(stopsAt(Library.PUT, () -> Library.put(new HashMap<>())));
    }

    @Test
    void aBulkUpdateCanBeSeenHalfDoneOnThisJdk() {
        // The number of operations for each entry depends on the JDK.
        List<String> transcripts = IntStream.rangeClosed(3, 6).boxed().flatMap(occurrence -> new Simulation(() -> {
            Map<Integer, Integer> map = new ConcurrentHashMap<>();
            together(() -> map.putAll(Map.of(1, 1, 2, 2)), () -> note(map.size()));
            note(SimulatedProcess.current().jvm().port().servers().values());
        }).with("at 0s preempt n1/a at " + PUT + " #" + occurrence).distinctTranscripts(10).stream()).toList();
        assertTrue(transcripts.contains("1\n[jdk-" + Runtime.version().feature() + "]"), transcripts::toString);
    }

    @Test
    void theJdkStopsOnlyInCallsFromTheApplication() {
        assertTrue(stopsAt(PUT, () -> ConcurrentHashMap.newKeySet().addAll(List.of(1))));
        assertFalse(stopsAt(PUT, () -> Library.put(new ConcurrentHashMap<>())));
        assertFalse(stopsAt(PUT, () -> new Properties().setProperty("key", "value")));
    }

    private static void assertWakesOnThisLine(Lock lock, Program waiting) {
        assertEquals("woke", new Simulation(() -> start("a", () -> {
            lock.lock();
            try {
                synchronized (MONITOR) {
                    waiting.run();
                }
                note("woke");
            } finally {
                lock.unlock();
            }
        })).with("at 0s spurious-wakeup n1/a at " + line(2, 0)).transcript());
    }

    @Test
    void eachKindOfWaitWakesSpuriously() {
        Lock lock = new ReentrantLock();
        Condition condition = lock.newCondition();
        assertWakesOnThisLine(lock, () -> MONITOR.wait());
        assertWakesOnThisLine(lock, () -> LockSupport.park());
        assertWakesOnThisLine(lock, condition::await);
        assertWakesOnThisLine(lock, condition::awaitUninterruptibly);
        assertWakesOnThisLine(lock, () -> assertTrue(condition.await(1, TimeUnit.DAYS)));
        assertWakesOnThisLine(lock, () -> assertTrue(condition.awaitNanos(1_000) > 0));
        assertWakesOnThisLine(lock, () -> assertTrue(condition.awaitUntil(new Date(Long.MAX_VALUE))));
    }
}
