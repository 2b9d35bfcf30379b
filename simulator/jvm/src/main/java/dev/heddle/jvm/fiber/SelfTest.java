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
        FutureTask<Boolean> trial = new FutureTask<>(() -> new SelfTest().run());
        Thread.ofPlatform().name("heddle-self-test").daemon().inheritInheritableThreadLocals(false).start(trial);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return trial.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException unsupported) {
                    return false;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean run() {
        Thread host = Thread.currentThread();
        boolean endsEarly = fiber.resume();
        if (endsEarly || Thread.currentThread() != host || Thread.holdsLock(monitor)) {
            return false;
        }
        boolean showsStack = Stream.of(fiber.continuation().stackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("suspendWithMonitor"));
        boolean showsMonitor = fiber.continuation().monitors().equals(List.of(monitor));
        boolean ends = fiber.resume();
        return showsStack && showsMonitor && ends && hasKeptIdentity;
    }

    private void suspendWithMonitor() {
        synchronized (monitor) {
            boolean wasSuspended = fiber.suspend();
            hasKeptIdentity = wasSuspended && Thread.currentThread() == thread && Thread.holdsLock(monitor);
        }
    }
}
