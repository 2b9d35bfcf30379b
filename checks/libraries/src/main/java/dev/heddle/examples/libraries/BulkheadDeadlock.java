package dev.heddle.examples.libraries;

import dev.failsafe.Bulkhead;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A reproduction of a deadlock in Failsafe's bulkhead, without Heddle. Pairs of executions compete for one permit.
 * With the argument {@code control}, they return their result instead of recording it.
 */
public final class BulkheadDeadlock {
    private static final int PAIRS = 50_000;

    private BulkheadDeadlock() {}

    public static void main(String[] arguments) throws InterruptedException {
        boolean control = List.of(arguments).contains("control");
        Bulkhead<String> bulkhead = Bulkhead.<String>builder(1).withMaxWaitTime(Duration.ofMinutes(10)).build();
        FailsafeExecutor<String> failsafe = Failsafe.with(bulkhead).with(Executors.newScheduledThreadPool(4));
        AtomicInteger finished = new AtomicInteger();
        Thread client = new Thread(() -> {
            do {
                CompletableFuture.allOf(execute(failsafe, control), execute(failsafe, control)).join();
            } while (finished.incrementAndGet() < PAIRS);
        }, "client");
        client.start();

        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        while (client.isAlive() && threads.findDeadlockedThreads() == null) {
            client.join(200);
        }
        if (client.isAlive()) {
            for (ThreadInfo thread : threads.getThreadInfo(threads.findDeadlockedThreads(), 1)) {
                System.out.println(thread.getThreadName() + " waits for " + thread.getLockOwnerName() + " in "
                        + thread.getStackTrace()[0]);
            }
            System.out.println("DEFECT: a deadlock after " + finished + " pairs");
        } else {
            System.out.println("the defect did not occur in " + finished + " pairs");
        }
        Runtime.getRuntime().halt(0);
    }

    private static CompletableFuture<String> execute(FailsafeExecutor<String> failsafe, boolean control) {
        return control
                ? failsafe.getAsync(() -> "done")
                : failsafe.getAsyncExecution(execution -> execution.recordResult("done"));
    }
}
