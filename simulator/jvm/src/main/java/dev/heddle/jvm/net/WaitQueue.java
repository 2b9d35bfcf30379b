package dev.heddle.jvm.net;

import java.util.function.BooleanSupplier;

/** The threads waiting for a socket or selector to change state. */
public interface WaitQueue {

    /** The value that means no timeout. */
    long FOREVER = Long.MAX_VALUE;

    /**
     * Suspends the calling thread until a condition holds. Returns false if the wait times out or the thread is
     * interrupted.
     *
     * @param nanos the timeout in simulated time, or {@link #FOREVER}
     */
    boolean await(BooleanSupplier condition, long nanos);

    /** Returns true if the caller is a virtual thread or represents one, so that an interrupt closes its socket. */
    boolean isCallerVirtual();

    /** Lets all waiting threads check their conditions again. */
    void signal();
}
