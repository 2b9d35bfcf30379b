package dev.heddle.harness.coverage;

import java.util.Arrays;

/**
 * The growth of coverage over the executions of a campaign. It does not depend on the number of workers, unless the
 * campaign ended with a find.
 *
 * <p>Each component lists the executions in which something was first covered, in any order.
 */
public record Growth(long[] messages, long[] combinations, long[] transitions) {
    /**
     * The coverage of the first executions.
     *
     * @param executions the number of executions
     * @param messages the number of kinds of message
     * @param combinations the number of combinations of a message, timer or task with the mode of its node
     * @param transitions the number of different changes of mode
     */
    public record Point(long executions, int messages, int combinations, int transitions) {}

    /** Returns the coverage after a number of executions. */
    public Point at(long executions) {
        return new Point(executions, below(messages, executions), below(combinations, executions),
                below(transitions, executions));
    }

    private static int below(long[] values, long bound) {
        return (int) Arrays.stream(values).filter(value -> value < bound).count();
    }
}
