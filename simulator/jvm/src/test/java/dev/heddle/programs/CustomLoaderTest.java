package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static dev.heddle.jvm.testing.Simulation.transcript;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.ReferenceQueue;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The classes of an application's own loader are rewritten like those on the classpath. */
@ExtendWith(Rewritten.class)
class CustomLoaderTest {
    private static final int SEEDS = 100;

    /** A loader that sees only the JDK, and defines its own copies of this test's classes. */
    private static final class Launcher extends ClassLoader {
        Launcher() {
            super(null);
        }

        @Override
        public InputStream getResourceAsStream(String name) {
            return CustomLoaderTest.class.getResourceAsStream("/" + name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = in.readAllBytes();
                return defineClass(name, ByteBuffer.allocateDirect(bytes.length).put(bytes).flip(), null);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T> T launch(Class<?> type) throws ReflectiveOperationException {
        return (T) new Launcher().loadClass(type.getName()).getConstructor().newInstance();
    }

    public static final class Garbage extends ReferenceQueue<Object> {}

    public static final class Cleaner implements Callable<Object> {
        @Override
        public Object call() throws InterruptedException {
            return new Garbage().remove(60_000);
        }
    }

    @Test
    void anInheritedMethodWaitsInSimulatedTime() {
        assertEquals("null at 60s", transcript(() -> {
            Callable<Object> cleaner = launch(Cleaner.class);
            noteTime(cleaner.call());
        }));
    }

    public static final class SlowSection implements Callable<Object> {
        @Override
        public synchronized Object call() throws InterruptedException {
            Thread.sleep(1_000);
            return "done";
        }
    }

    @Test
    void aSynchronizedMethodIsSimulated() {
        assertEquals("done at 1s\ndone at 2s", transcript(() -> {
            Callable<Object> section = launch(SlowSection.class);
            start("a", () -> noteTime(section.call()));
            start("b", () -> noteTime(section.call()));
        }));
    }

    public static final class Guarded implements Consumer<AtomicBoolean> {
        @Override
        public void accept(AtomicBoolean cleanedUp) {
            try {
                Thread.sleep(10_000);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            } finally {
                cleanedUp.set(true);
            }
        }
    }

    @Test
    void aFinallyBlockDoesNotRunAfterACrash() {
        AtomicBoolean cleanedUp = new AtomicBoolean();
        AtomicBoolean started = new AtomicBoolean();
        new Simulation(() -> {
            if (!started.getAndSet(true)) {
                CustomLoaderTest.<Consumer<AtomicBoolean>>launch(Guarded.class).accept(cleanedUp);
            }
        }).with("at 1s crash n1").transcripts(1);
        assertEquals(List.of(true, false), List.of(started.get(), cleanedUp.get()));
    }

    public static final class Counter implements IntSupplier {
        private int count;

        @Override
        public int getAsInt() {
            int read = count;
            count = read + 1;
            return read;
        }
    }

    /** A class whose initializer has preemption points, but holds a lock of the real JVM. */
    public static final class Initialized {
        static final int SECOND = second(new Counter());

        private static int second(Counter counter) {
            counter.getAsInt();
            return counter.getAsInt();
        }
    }

    public static final class Initializing implements IntSupplier {
        @Override
        public int getAsInt() {
            return Initialized.SECOND;
        }
    }

    private static Set<String> resultsOfTwoThreads(Class<? extends IntSupplier> type) {
        return new Simulation(() -> {
            IntSupplier supplier = launch(type);
            Simulation.Program twice = () -> {
                supplier.getAsInt();
                supplier.getAsInt();
            };
            for (Thread thread : List.of(start("a", twice), start("b", twice))) {
                thread.join();
            }
            note(supplier.getAsInt());
        }).withPreemptions().distinctTranscripts(SEEDS);
    }

    @Test
    void aSearchLosesAnUpdate() {
        assertNotEquals(Set.of("4"), resultsOfTwoThreads(Counter.class));
    }

    @Test
    void anInitializerIsNotPreempted() {
        assertEquals(Set.of("1"), resultsOfTwoThreads(Initializing.class));
    }
}
