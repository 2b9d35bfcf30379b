package dev.heddle.harness.world.thread;

/** The nodes of an execution of existing tests. There is only one, except in a multi-JVM spec. */
public final class TestNode {
    /** The name of the only node, and of the thread that runs the tests. */
    public static final String NAME = "test";

    /** The number of steps after which a test counts as a livelock. This many steps take a few seconds. */
    public static final long MAX_STEPS = 5_000_000;

    private TestNode() {}

    /** Returns the name of the node with the given 0-based index. The numbers are those of the node classes. */
    public static String name(int index, int nodes) {
        return nodes == 1 ? NAME : "jvm" + (index + 1);
    }

    /** Returns true for the thread that runs the tests, and for the threads that run a test with a timeout. */
    public static boolean isTestThread(String owner) {
        return owner.equals(NAME) || owner.startsWith(NAME + "/Time-limited_test")
                || owner.startsWith(NAME + "/junit-timeout-thread");
    }
}
