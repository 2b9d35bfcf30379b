package dev.heddle.harness.search;

/** Hands out execution numbers to search workers. Thread-safe. */
public interface ExecutionQueue {
    /**
     * Returns the number of the next execution, or -1 if there is none. May block. Marks the calling thread's previous
     * execution as finished.
     */
    long next();

    /**
     * Records a failure, before its execution counts as finished.
     *
     * @param last true if no later execution is needed
     */
    void found(FailingExecution failing, boolean last);

    /** Receives results of the work for a number that is not yet marked as finished. */
    default void count(long number, Tally results) {}

    /** Returns false if optional work for a running execution should end, because of the time or an earlier failure. */
    default boolean needs(long number) {
        return true;
    }

    /**
     * Returns true if {@link #next} only counts, and marks nothing as finished. Workers may then take numbers in
     * advance, and share the work for one number.
     */
    default boolean isLocal() {
        return false;
    }

    /** Leaves out the numbers below the given one, if this queue only counts. Call this before {@link #next}. */
    default void skipTo(long number) {}

    /** Stops handing out executions to this process. */
    void stop();
}
