package dev.heddle.system.suite;

/** A framework such as JUnit, which finds and runs tests. */
public interface TestFramework {
    /** Returns true if a class contains tests for this framework. Does not initialize the class. */
    boolean hasTests(Class<?> type);

    /** {@linkplain TestProgress#listed Lists} the tests of a class, if that is possible without running them. */
    default void list(Class<?> type, TestProgress progress) {}

    /**
     * Runs the selected tests of a class with their fixtures, one after the other, and returns when they have finished.
     */
    void run(Class<?> type, TestSelection selection, TestProgress progress);
}
