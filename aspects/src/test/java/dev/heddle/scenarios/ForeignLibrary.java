package dev.heddle.scenarios;

import java.util.concurrent.locks.ReentrantLock;

/**
 * Simulates an unwoven library with its own threads. This class is woven, but it calls the JDK through method
 * references, which the aspects do not see.
 */
final class ForeignLibrary {
    private ForeignLibrary() {}

    private interface Interruptible {
        void run() throws InterruptedException;
    }

    /** Runs {@code body} on another thread and waits for it to finish. */
    static void callBack(Runnable body) {
        Thread thread = new Thread(body, "foreign");
        Interruptible start = thread::start;
        Interruptible join = thread::join;
        try {
            start.run();
            join.run();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a lock held by a thread that has terminated. */
    static ReentrantLock takenLock() {
        ReentrantLock lock = new ReentrantLock();
        callBack(lock::lock);
        return lock;
    }
}
