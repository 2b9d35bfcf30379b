package dev.heddle.report.explanation;

import java.util.List;

/**
 * The values that explain a failure, the likeliest first.
 *
 * @param lines a line for each value, followed by indented lines for the steps that have used it
 * @param writers the steps that have written the values
 */
record BadState(List<String> lines, List<Integer> writers) {
    /** The most values that are shown. */
    static final int MAX_VALUES = 3;

    static final BadState UNKNOWN = new BadState(List.of(), List.of());

    boolean isKnown() {
        return !lines.isEmpty();
    }

    /** Returns the number of a step with its time, as in {@code step 12 (5.001s)}. */
    static String nameOf(int step, AnnotatedExecution execution) {
        String time = Lines.timeOf(execution.step(step).nanos());
        return "step " + (step + 1) + (time.isEmpty() ? "" : " (" + time + ")");
    }
}
