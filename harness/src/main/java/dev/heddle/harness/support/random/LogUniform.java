package dev.heddle.harness.support.random;

/** A distribution of numbers between two positive bounds, whose logarithm is uniform. */
public final class LogUniform {
    private final double low;
    private final double logOfRatio;

    /** Creates a distribution between two positive bounds, both inclusive. */
    public LogUniform(double low, double high) {
        this.low = low;
        // Unlike Math, StrictMath gives the same bits on every JDK.
        logOfRatio = StrictMath.log(high / low);
    }

    public double next(Rng rng) {
        return quantile(rng.nextDouble());
    }

    /** Returns the quantile for a probability between 0 and 1. */
    public double quantile(double share) {
        return low * StrictMath.exp(share * logOfRatio);
    }
}
