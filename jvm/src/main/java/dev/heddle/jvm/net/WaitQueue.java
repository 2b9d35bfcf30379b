package dev.heddle.jvm.net;

import java.util.function.BooleanSupplier;

/** The threads that wait until a socket or a selector changes. */
public interface WaitQueue {

    /** The value that stands for no timeout. */
    long FOREVER = Long.MAX_VALUE;

    /**
     * Suspends the calling thread until a condition holds. Returns false if the time is over first, or the thread is
     * interrupted.
     *
     * @param nanos the longest wait in simulated time, or {@link #FOREVER}
     */
    boolean await(BooleanSupplier condition, long nanos);

    /** Lets all waiting threads check their conditions again. */
    void signal();
}
