package dev.heddle.programs;

import static dev.heddle.jvm.testing.Simulation.note;
import static dev.heddle.jvm.testing.Simulation.noteTime;
import static dev.heddle.jvm.testing.Simulation.start;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.jvm.testing.Rewritten;
import dev.heddle.jvm.testing.Simulation;
import dev.heddle.jvm.testing.Simulation.Program;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Monitors that both the application and the JDK use. No thread may block on one for real. */
@ExtendWith(Rewritten.class)
class JdkMonitorTest {
    private volatile int count;

    @Test
    void theMethodsOfAThreadWaitForItsMonitor() {
        for (Function<Thread, Program> call : List.<Function<Thread, Program>>of(
                thread -> thread::join, thread -> thread::start, thread -> () -> thread.setName("renamed"))) {
            assertEquals(Set.of("returned at 2s"), transcripts(new Simulation(() -> {
                Thread thread = new Thread("locked");
                start("holder", () -> {
                    synchronized (thread) {
                        Thread.sleep(2_000);
                    }
                });
                Thread.sleep(1_000);
                call.apply(thread).run();
                noteTime("returned");
            })));
        }
    }

    /** A stream whose first write takes two seconds. */
    private static final class SlowStream extends OutputStream {
        private boolean hasWaited;

        @Override
        public void write(int value) throws IOException {
            try {
                if (!hasWaited) {
                    hasWaited = true;
                    Thread.sleep(2_000);
                }
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }
    }

    @Test
    void aThreadWaitsForTheLockOfAStream() {
        for (Function<OutputStream, Program> writing : List.<Function<OutputStream, Program>>of(
                slow -> new PrintWriter(slow, true, UTF_8)::println,
                slow -> new PrintStream(slow, true, UTF_8)::println,
                slow -> writingTo(new BufferedOutputStream(slow)),
                slow -> writingTo(new DataOutputStream(slow)),
                slow -> writingTextTo(new DataOutputStream(slow)))) {
            assertEquals(Set.of("returned at 2s"), transcripts(new Simulation(() -> {
                Program write = writing.apply(new SlowStream());
                start("holder", write);
                Thread.sleep(1_000);
                write.run();
                noteTime("returned");
            })));
        }
    }

    private static Program writingTextTo(DataOutputStream stream) {
        return () -> stream.writeUTF("text");
    }

    private static Program writingTo(OutputStream stream) {
        return () -> {
            stream.write(1);
            stream.flush();
        };
    }

    @Test
    void aThreadIsNotPreemptedWhileItLocksASubclassOfASynchronizedClass() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream() {};
        assertTwoThreadsFinish(() -> {
            bytes.reset();
            synchronized (bytes) {
                count++;
            }
        });
    }

    @Test
    void aThreadIsNotPreemptedWhileItPrintsAStackTrace() {
        PrintWriter log = new PrintWriter(Writer.nullWriter());
        assertTwoThreadsFinish(() -> new Exception() {
            @Override
            public Throwable getCause() {
                count++;
                return null;
            }
        }.printStackTrace(log));
    }

    private static void assertTwoThreadsFinish(Program work) {
        assertEquals(Set.of("done"), transcripts(new Simulation(() -> {
            Program repeatedly = () -> {
                for (int i = 0; i < 10; i++) {
                    work.run();
                }
            };
            for (Thread thread : List.of(start("a", repeatedly), start("b", repeatedly))) {
                thread.join();
            }
            note("done");
        }).withPreemptions()));
    }

    private static Set<String> transcripts(Simulation simulation) {
        return HangGuard.call(() -> simulation.distinctTranscripts(60), () -> 1);
    }
}
