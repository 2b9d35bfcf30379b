package dev.heddle.harness.support.text;

import dev.heddle.harness.support.random.Rng;

/**
 * A runner for the random cases of a property-based test. The system properties {@code cases.count} and
 * {@code cases.seed} turn such a test into a fuzzer.
 */
public final class SeededCases {
    /** One case, which draws its input from the generator. */
    public interface RandomCase {
        void run(Rng rng) throws Exception;
    }

    private SeededCases() {}

    /** Runs the cases. A failure names the options that run only the case that failed. */
    public static void run(int usualCount, RandomCase oneCase) {
        long first = Long.getLong("cases.seed", 1);
        long count = Long.getLong("cases.count", usualCount);
        for (long seed = first; seed < first + count; seed++) {
            try {
                oneCase.run(Rng.ofExecution(0, seed));
            } catch (Exception | AssertionError | StackOverflowError e) {
                throw new AssertionError("fails with -Dcases.seed=" + seed + " -Dcases.count=1", e);
            }
        }
    }
}
