package dev.heddle.cases;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/** Processes that end in the ways of ordinary servers. */
final class ProcessEnds {

    Scenario hookJoinsMain() {
        return Scenario.processes(Scenario.process("app", arguments -> joinInHook(10_000).await()))
                .tolerates(Fault.SHUTDOWN);
    }

    Scenario hookJoinsExitingThread() {
        return Scenario.processes(Scenario.process("app", arguments -> {
            joinInHook(0).await();
            Runtime.getRuntime().exit(0);
        })).tolerates(Fault.SHUTDOWN);
    }

    Scenario hookExits() {
        return Scenario.processes(Scenario.process("app", arguments -> {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Runtime.getRuntime().exit(0)));
            Thread.sleep(2_000);
        }));
    }

    Scenario hookWaits() {
        return Scenario.processes(Scenario.process("app", arguments -> {
            Runtime.getRuntime().addShutdownHook(new Thread(new Semaphore(0)::acquireUninterruptibly));
            Thread.sleep(2_000);
        }));
    }

    Scenario mainThrowsLater() {
        return Scenario.processes(Scenario.process("app", arguments -> {
            Thread.sleep(5_000);
            throw new IllegalStateException("a wrong answer");
        }));
    }

    /** Adds a hook that opens the returned latch, and then expects the calling thread to end. */
    private static CountDownLatch joinInHook(long timeoutMillis) {
        CountDownLatch stop = new CountDownLatch(1);
        Thread main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stop.countDown();
            try {
                main.join(timeoutMillis);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (main.isAlive()) {
                throw new IllegalStateException("main has not ended");
            }
        }));
        return stop;
    }
}
