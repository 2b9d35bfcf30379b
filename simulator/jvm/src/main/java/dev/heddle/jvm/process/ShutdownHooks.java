package dev.heddle.jvm.process;

import dev.heddle.jvm.statics.IdentityHashes;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadView;
import dev.heddle.jvm.thread.ThreadWaits;
import java.io.File;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;

/** The code that runs when a process shuts down gracefully; see {@link Runtime#addShutdownHook}. */
public final class ShutdownHooks {
    private final List<Thread> hooks = new ArrayList<>();
    private final Deque<File> toDelete = new ArrayDeque<>();
    private final Semaphore allStarted = new Semaphore(0);
    private boolean begun;

    public void add(Thread hook) {
        requireNotBegun();
        if (hook.isAlive() || contains(hook)) {
            throw new IllegalArgumentException(hook.isAlive() ? "Hook already running" : "Hook previously registered");
        }
        hooks.add(hook);
    }

    /** Removes a hook. Returns false if it was not registered. */
    public boolean remove(Thread hook) {
        requireNotBegun();
        Objects.requireNonNull(hook, "hook");
        return hooks.removeIf(known -> known == hook);
    }

    /** Deletes a file after the hooks have finished; see {@link File#deleteOnExit}. */
    public void deleteAfterwards(File file) {
        toDelete.push(file);
    }

    private void requireNotBegun() {
        if (begun) {
            throw new IllegalStateException("Shutdown in progress");
        }
    }

    /** Returns true if {@link #run} has nothing to do. */
    public boolean isEmpty() {
        return hooks.isEmpty() && toDelete.isEmpty();
    }

    /** Starts all hooks concurrently and waits for them to finish. Must be called by one of the process's threads. */
    public void run() {
        begun = true;
        for (Thread hook : hooks) {
            lock(hook);
            hook.start();
        }
        allStarted.release(Integer.MAX_VALUE);
        joinAll();
        toDelete.forEach(File::delete);
    }

    /** Waits for the monitor that {@link Thread#start} takes, as a call from the application would. */
    private static void lock(Thread hook) {
        SimulatedThread caller = SimulatedThread.current();
        if (caller != null) {
            ThreadWaits.enterMonitor(caller, hook);
            IdentityHashes.beforeLocking(hook);
        }
    }

    /**
     * Blocks a caller of {@link System#exit} until its process ends, as a JVM does. The caller joins the hooks first,
     * so that a hook which waits for it is reported as a deadlock. Returns immediately if there are no hooks, or if the
     * caller is a worker, because an actor system could not terminate while an actor is blocked.
     */
    public void blockExiting(SimulatedThread caller) {
        if (!hooks.isEmpty() && caller.isApplicationThread()) {
            allStarted.acquireUninterruptibly();
            joinAll();
            new Semaphore(0).acquireUninterruptibly();
        }
    }

    boolean contains(Thread hook) {
        return hooks.stream().anyMatch(known -> known == hook);
    }

    @SuppressWarnings("ThreadJoinLoop") // It is a loop, which asks the simulation if the thread is alive.
    private void joinAll() {
        for (Thread hook : hooks) {
            while (ThreadView.isAlive(hook)) {
                try {
                    hook.join();
                } catch (InterruptedException ignored) {
                    // Ignore the interrupt and keep waiting, as the JVM does.
                }
            }
        }
    }
}
