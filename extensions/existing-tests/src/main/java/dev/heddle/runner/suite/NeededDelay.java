package dev.heddle.runner.suite;

import dev.heddle.harness.search.strategy.DelayLimit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * The delay that a failure needs, as the range between two {@linkplain DelayLimit limits}. The failure goes away under
 * the lower limit, and stays under the upper one.
 *
 * @param aboveNanos 0 if the failure stays under the lowest limit
 * @param upToNanos {@link Long#MAX_VALUE} if it goes away under the highest
 */
record NeededDelay(long aboveNanos, long upToNanos) {
    private static final List<Long> LIMITS_NANOS = LongStream.of(0, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 5_000)
            .map(TimeUnit.MILLISECONDS::toNanos).boxed().toList();

    /**
     * Finds the range by bisection.
     *
     * @param failsWithin replays the failure with a limit in nanoseconds, and returns true if it stays
     * @param maxNanos the limit that is tried first, so that the range lies on one side of it
     */
    static NeededDelay measure(LongPredicate failsWithin, long maxNanos) {
        int passes = 0;
        int fails = LIMITS_NANOS.size();
        for (int next = LIMITS_NANOS.indexOf(maxNanos); next > passes; next = (passes + fails) / 2) {
            if (failsWithin.test(LIMITS_NANOS.get(next))) {
                fails = next;
            } else {
                passes = next;
            }
        }
        return new NeededDelay(
                LIMITS_NANOS.get(passes), fails < LIMITS_NANOS.size() ? LIMITS_NANOS.get(fails) : Long.MAX_VALUE);
    }

    boolean exceeds(long limitNanos) {
        return aboveNanos >= limitNanos;
    }

    /** Returns the sentence for an explanation, given the longest delay of a busy machine. */
    String sentence(long maxNanos) {
        if (aboveNanos == 0) {
            return "It needs a delay of at most " + millis(upToNanos) + " ms.";
        }
        String range = upToNanos == Long.MAX_VALUE
                ? "more than " + millis(aboveNanos)
                : millis(aboveNanos) + " to " + millis(upToNanos);
        String judgement =
                exceeds(maxNanos) ? "; delays on a busy machine are at most " + millis(maxNanos) + " ms." : ".";
        return "It needs a delay of " + range + " ms" + judgement;
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }
}
