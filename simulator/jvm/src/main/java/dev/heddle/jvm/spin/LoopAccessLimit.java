package dev.heddle.jvm.spin;

/** The limit on a thread's instrumented array accesses in loops per step. It keeps compute-heavy steps fast. */
public final class LoopAccessLimit {
    private static final int MAX_ACCESSES = 256;

    /** A real thread whose step has reached the limit, or null. Cached to avoid a lookup. */
    private static Thread computing;

    private int accesses;

    /** Returns true if the calling thread is known to have reached its limit. */
    public static boolean isReached() {
        return computing == Thread.currentThread();
    }

    /** Counts an access by the calling thread. Returns false if it is over the limit. */
    public boolean tryCount() {
        if (accesses == MAX_ACCESSES) {
            if (computing == null) {
                computing = Thread.currentThread();
            }
            return false;
        }
        accesses++;
        return true;
    }

    /** Called whenever the thread begins a step, or gives its real thread back. */
    public void reset() {
        accesses = 0;
        if (computing != null) {
            computing = null;
        }
    }
}
