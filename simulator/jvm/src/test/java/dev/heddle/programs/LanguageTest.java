package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Constructs of the language for which the rewriter needs a special case. */
@ExtendWith(Rewritten.class)
class LanguageTest {
    static class Worker extends Thread {
        Worker() {
            super("worker");
        }

        @Override
        public void run() {
            // Names the inherited static method by this class.
            Simulation.unchecked(() -> sleep(2_000)).run();
            noteTime(getName());
        }

        @Override
        public void interrupt() {
            note("overridden");
            super.interrupt();
        }
    }

    static class Wide {
        static int created;
        long number;
        double fraction;

        Wide(int ignored) {}

        Wide() {
            this(created++);
        }
    }

    /** Has the names of intercepted methods. */
    static class Namesake {
        static void sleep(long millis) {
            note("own sleep");
        }

        String getName() {
            return "own name";
        }
    }

    enum Registry {
        INSTANCE;

        final long createdMillis = System.currentTimeMillis();
    }

    @Test
    void aSubclassOfThread() {
        assertEquals("worker at 2s\noverridden", transcript(() -> {
            Worker worker = new Worker();
            worker.start();
            worker.join();
            worker.interrupt();
        }));
    }

    @Test
    void methodReferencesThatAreBoundToASubclass() {
        assertEquals("true worker", transcript(() -> {
            Worker worker = new Worker();
            worker.start();
            BooleanSupplier alive = worker::isAlive;
            Supplier<String> name = worker::getName;
            Runnable signal = worker::notifyAll;
            synchronized (worker) {
                signal.run();
            }
            note(alive.getAsBoolean() + " " + name.get());
        }).lines().findFirst().orElseThrow());
    }

    @Test
    void methodsWithTheNamesOfInterceptedOnes() {
        assertEquals("own sleep\nown name at 0s", transcript(() -> {
            Namesake.sleep(5_000);
            noteTime(new Namesake().getName());
        }));
    }

    @Test
    void wideFieldsAndCodeBeforeTheSuperConstructor() {
        assertEquals("3 0.5 1", transcript(() -> {
            Wide wide = new Wide();
            wide.number += 3;
            wide.fraction = 0.5;
            note(wide.number + " " + wide.fraction + " " + Wide.created);
        }));
    }

    @Test
    void catchAndFinallyBlocksRunForOrdinaryErrors() {
        assertEquals("finally\ncaught", transcript(() -> {
            try {
                try {
                    throw new StackOverflowError();
                } finally {
                    note("finally");
                }
            } catch (Throwable thrown) {
                note("caught");
            }
        }));
    }

    @Test
    void theInitializerOfAnEnumReadsTheVirtualClock() {
        assertEquals("1767225600000", transcript(() -> note(Registry.INSTANCE.createdMillis)));
    }

    private StringBuilder missingText;
    private long[] missingNumbers;

    @Test
    void aNullPointerExceptionNamesTheField() {
        assertEquals("Cannot invoke \"java.lang.StringBuilder.setLength(int)\" because \"this.missingText\" is null",
                assertThrows(NullPointerException.class, () -> missingText.setLength(1)).getMessage());
        assertEquals("Cannot store to long array because \"this.missingNumbers\" is null",
                assertThrows(NullPointerException.class, () -> missingNumbers[0] = 1).getMessage());
    }
}
