package dev.heddle.jvm.spin;

/** A thread's request to be told of its side effects and loop iterations, which are too frequent to report always. */
public final class Tracing {
    /** The number of requests in this JVM. A thread needs to see only its own, so the field is not volatile. */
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
