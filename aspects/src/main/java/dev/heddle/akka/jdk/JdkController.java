package dev.heddle.akka.jdk;

import dev.heddle.harness.world.ApplicationLog;
import java.util.function.BooleanSupplier;

/** The engine's answers to the JDK calls of the running code. */
public interface JdkController {
    /** Returns the running node's wall clock time, in nanoseconds since 1970-01-01T00:00:00Z. */
    long wallNanos();

    /** Returns the running node's monotonic clock time, in nanoseconds. */
    long monotonicNanos();

    /** Returns 64 uniform random bits for the running node. */
    long draw();

    /** Returns the log for everything that the running code logs or prints. */
    ApplicationLog log();

    /**
     * Runs work that a waiting call needs.
     *
     * @param condition becomes true when the call no longer waits
     * @param nanos the virtual time after which the call gives up
     * @return false if the wait timed out
     */
    boolean runUntil(BooleanSupplier condition, long nanos);

    /** Lets the running code sleep for some virtual time, while other handlers run. */
    void sleep(long nanos);

    /** Lets the running code sleep until another sleeping handler is due to wake up. Returns false if there is none. */
    boolean sleepWithOthers();

    /** Submits a task that would have gone to one of the JDK's thread pools. */
    void submit(Runnable task);

    /**
     * Reports uncontrolled behavior of the running code.
     *
     * @param what one line about the action
     * @param remedy one line about the fix
     * @return the error to throw, so that the step ends
     */
    Unwind refuse(String what, String remedy);

    /** Returns the class loader of the application. */
    ClassLoader loader();
}
