package dev.heddle.jvm;

import java.io.File;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/** The code that runs when a process ends in an orderly way; see {@link Runtime#addShutdownHook}. */
public final class ShutdownHooks {
    private final List<Thread> hooks = new ArrayList<>();
    private final Deque<File> toDelete = new ArrayDeque<>();
    private boolean begun;

    public void add(Thread hook) {
        requireNotBegun();
        if (hook.isAlive() || hooks.stream().anyMatch(known -> known == hook)) {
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

    /** Deletes a file after the hooks have ended; see {@link File#deleteOnExit}. */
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

    /** Starts all hooks at once, and waits for their end. Must be called by a thread of the process. */
    public void run() {
        begun = true;
        for (Thread hook : hooks) {
            IdentityHashes.beforeStart(hook);
            hook.start();
        }
        for (Thread hook : hooks) {
            while (ThreadCalls.isAlive(hook)) {
                try {
                    hook.join();
                } catch (InterruptedException ignored) {
                    // The JVM also goes on waiting.
                }
            }
        }
        toDelete.forEach(File::delete);
    }
}
