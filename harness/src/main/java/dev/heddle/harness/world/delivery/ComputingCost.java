package dev.heddle.harness.world.delivery;

/**
 * The time that some kinds of work take on a real JVM. They take no simulated time, so these estimates serve only to
 * tell how long a delay a failure needs. They are low, and omit the work inside a call to the JDK, because an estimate
 * that is too high turns a flaky test into a warning.
 */
public enum ComputingCost {
    /** An iteration of a loop in the application or a library, or a call to one of the application's lambdas. */
    ITERATION(1),
    /** The work of a test framework between two tests. */
    TEST(2_000_000),
    /** The start of an actor system in a warm JVM. */
    ACTOR_SYSTEM(10_000_000);

    private final long nanos;

    ComputingCost(long nanos) {
        this.nanos = nanos;
    }

    public long nanos() {
        return nanos;
    }
}
