package dev.heddle.harness.world.thread;

import org.jspecify.annotations.Nullable;

/** A thread that the operating system has not started. It runs as a continuation on another thread, its host. */
public interface Fiber {
    /** The source of an execution's fibers. */
    interface Factory {
        /** Returns a fiber that runs a new thread, or null if the operating system has to start that thread. */
        @Nullable
        Fiber create(Thread thread);
    }

    /** Runs the fiber on the calling thread until it is suspended or ends. Returns true if it has ended. */
    boolean resume();

    /**
     * Suspends this fiber, which must be the caller, until it is resumed. Returns false at once if it cannot leave its
     * host, for example below a native method.
     */
    boolean suspend();
}
