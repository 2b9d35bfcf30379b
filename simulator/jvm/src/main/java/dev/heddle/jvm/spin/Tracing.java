package dev.heddle.jvm.spin;

/** A per-thread switch for tracing side effects and loop iterations, which is too expensive to leave on. */
public final class Tracing {
    /** The number of threads being traced. Not volatile, because a thread needs to see only its own updates. */
    private static int requests;

    private boolean requested;

    /** Returns false if the calling thread is certainly not traced. */
    public static boolean isRequested() {
        return requests != 0;
    }

    public void request(boolean wanted) {
        if (requested != wanted) {
            requested = wanted;
            synchronized (Tracing.class) {
                requests += wanted ? 1 : -1;
            }
        }
    }
}
