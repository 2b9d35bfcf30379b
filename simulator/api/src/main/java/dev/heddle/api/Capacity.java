package dev.heddle.api;

import java.time.Duration;

/**
 * The speed of a simulated {@link Service}. Requests beyond the limit wait in the order of their arrival, and are
 * served even if their callers have given up.
 *
 * @param serviceTime the simulated time that one request takes
 * @param maxConcurrent the number of requests that are served at the same time
 */
@Experimental
public record Capacity(Duration serviceTime, int maxConcurrent) {
    /** The capacity of a service that answers each request at once. */
    public static final Capacity UNLIMITED = new Capacity(Duration.ZERO, Integer.MAX_VALUE);

    /** @throws IllegalArgumentException if the time is negative or exceeds a day, or if the limit is not positive */
    public Capacity {
        if (serviceTime.isNegative() || serviceTime.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("serviceTime must be between 0 and 1 day, was " + serviceTime);
        }
        if (maxConcurrent < 1) {
            throw new IllegalArgumentException("maxConcurrent must be positive, was " + maxConcurrent);
        }
    }

    public boolean isLimited() {
        return serviceTime.toNanos() > 0 || maxConcurrent < Integer.MAX_VALUE;
    }
}
