package dev.heddle.runner.verdict;

import java.util.List;

/** The receiver of verdicts. It is called on the thread that runs the suite. */
public interface Verdicts {
    /**
     * Receives a verdict once. With a time limit, a failure is reported immediately, and its counts may still grow.
     */
    default void known(TestVerdict verdict) {}

    /** Receives the final verdicts of a class. Without a time limit, classes are reported in order. */
    default void ofClass(String className, List<TestVerdict> verdicts) {}
}
