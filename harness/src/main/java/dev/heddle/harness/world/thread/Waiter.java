package dev.heddle.harness.world.thread;

import java.util.concurrent.locks.LockSupport;

/** A thread that waits for its turn. The default methods suit a thread that runs no code of the application. */
public interface Waiter {
    Thread thread();

    /** Returns true if the thread has not had a turn yet. */
    default boolean isNew() {
        return thread().getState() == Thread.State.NEW;
    }

    /** Called before the first turn, whether or not the thread becomes a {@link Fiber}. */
    default void beforeFirstTurn() {}

    /** Starts the thread in the operating system. */
    default void start() {
        thread().start();
    }

    /** Returns true if only {@link #block} can suspend the thread now, even if it is a {@link Fiber}. */
    default boolean mustBlock() {
        return false;
    }

    /** Blocks the calling thread, which is {@link #thread}, in the operating system. May return early. */
    default void block() throws InterruptedException {
        LockSupport.park();
    }

    /**
     * Ends {@link #block}.
     *
     * @param giveTurn allows the thread to continue. The thread may run immediately, so after this call the caller
     *     must not read anything that the thread changes.
     */
    default void unblock(Runnable giveTurn) {
        Thread thread = thread();
        giveTurn.run();
        LockSupport.unpark(thread);
    }
}
