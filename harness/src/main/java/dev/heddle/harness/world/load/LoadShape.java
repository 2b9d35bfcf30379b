package dev.heddle.harness.world.load;

import dev.heddle.harness.support.text.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The course of a load. It rises linearly at first, as traffic does, so that caches and pools can warm up.
 *
 * @param rate the requests per second after the ramp
 * @param length the time from the start of the ramp to the end of the load
 */
public record LoadShape(int rate, Duration ramp, Duration length) {
    private static final double MICROS_PER_SECOND = 1e6;
    private static final long NANOS_PER_MICRO = 1_000;

    public LoadShape {
        if (rate < 1 || ramp.isNegative() || length.isNegative()) {
            throw new IllegalArgumentException("a load needs a positive rate, and times that are not negative");
        }
    }

    /** Returns the time from the start by which a number of requests are due, in whole microseconds as nanoseconds. */
    long nanosUntil(double requests) {
        double rampSeconds = ramp.toMillis() / 1000.0;
        double duringRamp = rate * rampSeconds / 2;
        double seconds = requests < duringRamp
                ? Math.sqrt(2 * requests * rampSeconds / rate)
                : rampSeconds + (requests - duringRamp) / rate;
        long micros = (long) (seconds * MICROS_PER_SECOND);
        return micros * NANOS_PER_MICRO;
    }

    /** Returns a phrase such as {@code 50 requests a second}. */
    public String rateInWords() {
        return Quantity.of(rate, "request") + " a second";
    }

    /** Returns the lower rates that are worth trying: a half, and three quarters. */
    public List<LoadShape> lighterForms() {
        return IntStream.of(rate / 2, rate * 3 / 4).filter(lower -> lower > 0).distinct().mapToObj(this::withRate)
                .toList();
    }

    private LoadShape withRate(int other) {
        return new LoadShape(other, ramp, length);
    }

    public LoadShape withLength(Duration other) {
        return new LoadShape(rate, ramp, other);
    }
}
