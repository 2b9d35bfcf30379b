package dev.heddle.harness.world.thread;

/** The only node of an execution of existing tests. */
public final class TestNode {
    /** The name of the node, and of the thread that runs the tests. */
    public static final String NAME = "test";

    /** The number of steps after which a test counts as a livelock. This many steps take a few seconds. */
    public static final long MAX_STEPS = 5_000_000;

    private TestNode() {}

    /** Returns true for the thread that runs the tests, and for the threads that run a test with a timeout. */
    public static boolean isTestThread(String owner) {
        return owner.equals(NAME) || owner.startsWith(NAME + "/Time-limited_test")
                || owner.startsWith(NAME + "/junit-timeout-thread");
    }
}
