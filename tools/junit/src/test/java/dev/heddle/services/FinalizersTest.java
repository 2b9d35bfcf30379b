package dev.heddle.services;

import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.Heddle;
import dev.heddle.api.Scenario;
import javax.imageio.stream.ImageInputStreamImpl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class FinalizersTest {
    private static final String CLOSED = "finalizers-test.closed";

    /** A stream that the JDK's finalizer would close. Outside of a simulation, it sets a real property. */
    private static final class LeakedStream extends ImageInputStreamImpl {
        @Override
        public int read() {
            return -1;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            return -1;
        }

        @Override
        public void close() {
            System.setProperty(CLOSED, Thread.currentThread().getName());
        }
    }

    @Test
    @SuppressWarnings("removal")
    void theJdksFinalizersDoNotRunForSimulatedObjects() {
        Heddle.settings().seed(1).executions(3).jobs(1).fuzz(() -> Scenario.processes(1, () -> {
            while (new LeakedStream().read() < 0) {
                Thread.sleep(10_000);
            }
        }));
        System.gc();
        System.runFinalization();
        assertNull(System.clearProperty(CLOSED));
    }
}
