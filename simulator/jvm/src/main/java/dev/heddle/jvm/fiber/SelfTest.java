package dev.heddle.jvm.fiber;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** A trial of everything that fibers need from the JDK, which promises none of it. */
final class SelfTest {
    private final Object monitor = new Object();
    private final Thread thread = new Thread(this::suspendWithMonitor);
    private final ThreadFiber fiber = new ThreadFiber(thread);
    private boolean hasKeptIdentity;

    private SelfTest() {}

    /** Returns true if fibers work. The trial has a thread of its own, because a host must hold no monitor. */
    static boolean passes() {
        FutureTask<Void> trial = new FutureTask<>(() -> new SelfTest().run(), null);
        Thread.ofPlatform().name("heddle-self-test").daemon().inheritInheritableThreadLocals(false).start(trial);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    trial.get();
                    return true;
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException unsupported) {
                    System.err.println("heddle: searches with many threads are slower on this JVM, because its"
                            + " continuations fail a self-test (" + unsupported.getCause() + "); use JDK 25");
                    return false;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void run() {
        Thread host = Thread.currentThread();
        boolean endsEarly = fiber.resume();
        require(!endsEarly, "a fiber with a monitor can leave its host");
        require(Thread.currentThread() == host && !Thread.holdsLock(monitor), "the host keeps its identity");
        require(Stream.of(fiber.continuation().stackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("suspendWithMonitor")), "a fiber shows its stack");
        require(fiber.continuation().monitors().equals(List.of(monitor)), "a fiber shows its monitors");
        boolean ends = fiber.resume();
        require(ends && hasKeptIdentity, "a fiber keeps its identity");
    }

    private static void require(boolean holds, String expectation) {
        if (!holds) {
            throw new IllegalStateException("expected that " + expectation);
        }
    }

    private void suspendWithMonitor() {
        synchronized (monitor) {
            boolean wasSuspended = fiber.suspend();
            hasKeptIdentity = wasSuspended && Thread.currentThread() == thread && Thread.holdsLock(monitor);
        }
    }
}
