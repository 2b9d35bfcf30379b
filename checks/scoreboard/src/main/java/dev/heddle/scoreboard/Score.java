package dev.heddle.scoreboard;

import java.util.Locale;

/**
 * The result of one search.
 *
 * @param cpuSeconds the CPU time from the start of the process to the saved failure, or else to its exit
 */
record Score(String name, int seed, Counts counts, double cpuSeconds) {
    static final String HEADING = "# row                    seed result  executions      steps  CPU s";

    enum Result {
        /** The search found its row's bug. */
        FOUND,
        /** The search exhausted its budget without finding its row's bug. */
        MISSED,
        /** The search passed on a correct program. */
        PASSED,
        /** The search reported a different violation or an error, which is never acceptable. */
        WRONG;

        /** Returns true if quick.txt may record this result as the expected one. */
        boolean mayBeExpected() {
            return this == FOUND || this == PASSED;
        }
    }

    /**
     * The part of a score that is exactly reproducible.
     *
     * @param steps the steps of all executions, or 0 if Heddle does not report them
     */
    record Counts(Result result, long executions, long steps) {
        @Override
        public String toString() {
            return lowerCase(result) + " after " + executions + " executions and " + steps + " steps";
        }
    }

    static Score parse(String line) {
        String[] words = line.split(" +");
        Counts counts = new Counts(
                Result.valueOf(words[2].toUpperCase(Locale.ROOT)), Long.parseLong(words[3]), Long.parseLong(words[4]));
        return new Score(words[0], Integer.parseInt(words[1]), counts, Double.parseDouble(words[5]));
    }

    boolean isFound() {
        return counts.result() == Result.FOUND;
    }

    String line() {
        return String.format(Locale.ROOT, "%-27s %d %-7s %10d %10d %6.1f",
                name, seed, lowerCase(counts.result()), counts.executions(), counts.steps(), cpuSeconds);
    }

    private static String lowerCase(Result result) {
        return result.name().toLowerCase(Locale.ROOT);
    }
}
