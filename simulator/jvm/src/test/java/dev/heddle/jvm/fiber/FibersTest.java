package dev.heddle.jvm.fiber;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.heddle.harness.search.watchdog.ThreadSample;
import dev.heddle.harness.world.thread.Fiber;
import dev.heddle.jvm.agent.Agent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class FibersTest {
    /** With the former kind of locking, a continuation that holds a monitor cannot yield, so the self-test fails. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -Xshare:auto                                                                        | true
            -Dheddle.realThreads=true                                                           | false
            -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:0   | false
            -XX:LockingMode=1                                                                   | false
            """)
    void fibersAreUsedOnlyWhereTheyWork(String flag, String areEnabled) throws IOException {
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), flag,
                "-XX:-PrintWarnings", "-XX:+EnableDynamicAgentLoading", "-XX:TieredStopAtLevel=1",
                "-cp", System.getProperty("java.class.path"), FibersTest.class.getName())
                .redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(areEnabled, output.strip().lines().toList().getLast(), output);
    }

    /** The JVM reports such a thread as runnable, so the watchdog would wait forever for it to use CPU time. */
    @Test
    void aThreadThatNeedsTheMonitorOfASuspendedFiberCountsAsWaiting() throws InterruptedException {
        Agent.connect();
        Object monitor = new Object();
        Fiber holder = Objects.requireNonNull(Fibers.create(new Thread(() -> {
            synchronized (monitor) {
                Continuation.yieldRunning();
            }
        })));
        assertFalse(holder.resume());
        Thread blocked = Thread.ofPlatform().daemon().start(() -> {
            synchronized (monitor) {
                monitor.notifyAll();
            }
        });
        try {
            while (blocked.isAlive() && blocked.getState() != Thread.State.BLOCKED) {
                Thread.sleep(1);
            }
            assertEquals(ThreadSample.Activity.WAITING, ThreadSample.of(blocked).activity());
        } finally {
            holder.resume();
            blocked.join();
        }
    }

    /** Prints whether fibers are enabled in this JVM. */
    public static void main(String[] arguments) {
        Agent.connect();
        System.out.println(Fibers.areEnabled());
    }
}
