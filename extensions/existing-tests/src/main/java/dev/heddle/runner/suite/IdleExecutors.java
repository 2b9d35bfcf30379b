package dev.heddle.runner.suite;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The test executors that runs in one JVM pass on, because loading takes longer than most tests. Thread-safe. */
public final class IdleExecutors implements AutoCloseable {
    final Queue<TestExecutor> queue = new ConcurrentLinkedQueue<>();

    @Override
    public void close() {
        queue.forEach(TestExecutor::close);
    }
}
