package dev.heddle.jvm.memory;

/**
 * The switches for all preemption points in this JVM. While no simulation watches, the code under test runs at full
 * speed. A simulation needs to see only its own changes, so the counters are not volatile.
 */
public final class AccessWatch {
    private static int watching;
    private static int watchingInside;

    private boolean isCounted;
    private boolean isCountedInside;

    AccessWatch() {}

    /** Returns true if a preemption can happen now in any simulation, or if one is being explained. */
    public static boolean isOn() {
        return watching != 0;
    }

    /** Returns true if any simulation also preempts library and JDK code. */
    public static boolean isOnInside() {
        return watchingInside != 0;
    }

    void request(boolean wanted) {
        if (isCounted != wanted) {
            isCounted = wanted;
            synchronized (AccessWatch.class) {
                watching += wanted ? 1 : -1;
                assert watching >= 0 : "a simulation has stopped watching twice";
            }
        }
    }

    void requestInside(boolean wanted) {
        if (isCountedInside != wanted) {
            isCountedInside = wanted;
            synchronized (AccessWatch.class) {
                watchingInside += wanted ? 1 : -1;
            }
        }
    }

    boolean isRequestedInside() {
        return isCountedInside;
    }
}
