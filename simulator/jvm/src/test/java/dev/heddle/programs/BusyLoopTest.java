package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.jvm.lang.AccessInstructions;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.lang.invoke.VarHandle;
import java.time.Month;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Loops that only wait are skipped, and loops that make progress are not. */
@ExtendWith(Rewritten.class)
class BusyLoopTest {
    private int count;
    private volatile long version;

    private static void spinWhile(BooleanSupplier condition) {
        while (condition.getAsBoolean()) {
            continue;
        }
    }

    @Test
    void anIdleLoopSeesAChangeAtOnceAfterALongWait() {
        AtomicBoolean held = new AtomicBoolean();
        for (BooleanSupplier waits : List.<BooleanSupplier>of(
                () -> held.get(), () -> held.getAndSet(true), () -> !held.compareAndSet(false, true))) {
            assertEquals("true", transcript(() -> {
                long[] releasedMillis = {0};
                held.set(true);
                start("holder", () -> {
                    Thread.sleep(15_000);
                    releasedMillis[0] = System.currentTimeMillis();
                    held.set(false);
                });
                spinWhile(waits);
                note(System.currentTimeMillis() - releasedMillis[0] < 15);
            }));
        }
    }

    @Test
    void aPreemptedIdleLoopNeedsFewSteps() {
        String steps = new Simulation(() -> {
            Thread sleeper = start("sleeper", () -> Thread.sleep(200));
            spinWhile(() -> sleeper.isAlive());
        }).withPreemptions().withSteps().transcripts(1).get(0);
        assertTrue(steps.lines().count() < 100, steps);
    }

    @Test
    void aLoopThatRereadsAFieldIntoAVariableIsIdle() {
        String steps = new Simulation(() -> {
            version = 1;
            start("writer", () -> {
                Thread.sleep(200);
                version = 2;
            });
            long seen = version;
            while (seen % 2 != 0) {
                VarHandle.fullFence();
                seen = version;
            }
        }).withSteps().transcripts(1).get(0);
        assertTrue(steps.lines().count() < 100, steps);
    }

    @Test
    void aStateMachineIsNotIdle() {
        assertEquals("0", transcript(() -> {
            long startNanos = System.nanoTime();
            Month state = Month.JANUARY;
            while (version == 0 && state != Month.OCTOBER) {
                if (state == Month.JANUARY) {
                    state = Month.FEBRUARY;
                } else if (state == Month.FEBRUARY) {
                    state = Month.MARCH;
                } else if (state == Month.MARCH) {
                    state = Month.APRIL;
                } else if (state == Month.APRIL) {
                    state = Month.MAY;
                } else if (state == Month.MAY) {
                    state = Month.JUNE;
                } else if (state == Month.JUNE) {
                    state = Month.JULY;
                } else if (state == Month.JULY) {
                    state = Month.AUGUST;
                } else if (state == Month.AUGUST) {
                    state = Month.SEPTEMBER;
                } else if (state == Month.SEPTEMBER) {
                    state = Month.OCTOBER;
                }
            }
            note((System.nanoTime() - startNanos) / 100_000);
        }));
    }

    @Test
    void aLoopThatFollowsLinksIsNotIdle() {
        assertEquals("0", transcript(() -> {
            long startMillis = System.currentTimeMillis();
            AtomicReference<?> link = null;
            for (int i = 0; i < 1_000; i++) {
                link = new AtomicReference<>(link);
            }
            while (link != null) {
                link = (AtomicReference<?>) link.get();
            }
            note(System.currentTimeMillis() - startMillis);
        }));
    }

    @Test
    void aLoopThatMakesProgressDoesNotPause() {
        assertEquals("0", transcript(() -> {
            long startMillis = System.currentTimeMillis();
            AtomicInteger atomic = new AtomicInteger();
            Queue<String> queue = new ConcurrentLinkedQueue<>(Collections.nCopies(1_000, ""));
            count = 0;
            spinWhile(() -> atomic.get() == 0 && count++ < 1_000);
            spinWhile(() -> atomic.incrementAndGet() < 1_000);
            spinWhile(() -> atomic.compareAndSet(atomic.get(), atomic.get() - 1) && atomic.get() > 0);
            spinWhile(() -> queue.poll() != null);
            for (int i = 0; i < 1_000; i++) {
                do {
                    atomic.get();
                } while (atomic.get() != 0);
            }
            note(System.currentTimeMillis() - startMillis);
        }));
    }

    @Test
    void progressWithinTheJdkIsNotMistakenForWaiting() {
        assertEquals("0", transcript(() -> {
            long startMillis = System.currentTimeMillis();
            AtomicBoolean stop = new AtomicBoolean();
            BooleanSupplier acquire = new Semaphore(500)::tryAcquire;
            spinWhile(() -> !stop.get() && acquire.getAsBoolean());
            ReentrantLock lock = new ReentrantLock();
            IntStream.range(0, 100).forEach(i -> lock.lock());
            while (lock.isHeldByCurrentThread()) {
                lock.unlock();
            }
            note(System.currentTimeMillis() - startMillis);
        }));
    }

    @Test
    void aPreallocatedExceptionTakesNoTime() {
        assertEquals("0", transcript(() -> {
            long startMillis = System.currentTimeMillis();
            RuntimeException signal = new RuntimeException();
            count = 0;
            while (count < 30_000) {
                try {
                    throw signal;
                } catch (RuntimeException expected) {
                    count++;
                }
            }
            note(System.currentTimeMillis() - startMillis);
        }));
    }

    @Test
    void shortWaitsForTheClockDoNotGrow() {
        assertEquals("done at 0s", transcript(() -> {
            for (int i = 0; i < 1_500; i++) {
                long end = System.nanoTime() + 1_000;
                while (System.nanoTime() < end) {
                    continue;
                }
            }
            noteTime("done");
        }));
    }

    @Test
    void aLoopThatKeepsFailingLetsOthersRun() {
        assertEquals("7", transcript(() -> {
            StringBuffer text = new StringBuffer();
            start("writer", () -> text.append(7));
            count = 0;
            while (count++ < 20_000) {
                try {
                    note(Integer.parseInt(text.toString()));
                    return;
                } catch (NumberFormatException empty) {
                    // Try again.
                }
            }
        }));
    }

    @Test
    void aLoopThatKeepsCallingAMockPaysTheRealCost() {
        long millis = millisOfMockCalls(() -> count++ < 10_000);
        assertTrue(millis > 90 && millis < 110, millis + " ms");
    }

    @Test
    void aLoopThatDrainsAQueueIntoAMockPaysTheRealCost() {
        Queue<String> queue = new ConcurrentLinkedQueue<>(Collections.nCopies(10_000, ""));
        long millis = millisOfMockCalls(() -> queue.poll() != null);
        assertTrue(millis > 90 && millis < 110, millis + " ms");
    }

    @Test
    void aLongLoopAroundAMockPaysTheRealCost() {
        long millis = millisOfMockCalls(() -> count++ < 400_000);
        assertTrue(millis > 3_600 && millis < 4_400, millis + " ms");
    }

    private static long millisOfMockCalls(BooleanSupplier condition) {
        return Long.parseLong(new Simulation(() -> {
            long startMillis = System.currentTimeMillis();
            while (condition.getAsBoolean()) {
                AccessInstructions.callMock(condition);
            }
            note(System.currentTimeMillis() - startMillis);
        }).transcripts(1).get(0));
    }
}
