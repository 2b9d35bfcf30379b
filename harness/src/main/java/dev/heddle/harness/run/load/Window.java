package dev.heddle.harness.run.load;

import java.time.Duration;

/**
 * The results of the requests that were sent in some period, and that expect a reply.
 *
 * @param served the number that got a successful reply within the timeout
 * @param quickErrors the number that got an exception or the status 500 at once
 * @param latency the mean time to the reply, among the served ones
 */
public record Window(int sent, int served, int quickErrors, Duration latency) {
    /** The part of a share that counts as the same share. The rest allows for chance. */
    private static final double SAME_SHARE = 0.9;

    /** The part of an earlier share below which a system counts as down. */
    private static final double OUTAGE_SHARE = 0.1;

    /** The share of all requests that a healthy system serves, even if the others fail at once. */
    private static final double MIN_SHARE = 0.5;

    /** The growth of the latency, beyond doubling, that shows a backlog. */
    private static final Duration LATENCY_GROWTH = Duration.ofMillis(250);

    public Window {
        assert served + quickErrors <= sent : "more replies than requests";
    }

    /** Returns the served fraction, from 0 to 1. */
    double share() {
        return sent == 0 ? 0 : (double) served / sent;
    }

    public String percentage() {
        return (int) (100 * share()) + "%";
    }

    /** Returns true if the system keeps up. A quick error is a bug in one request, and no sign of overload. */
    public boolean isHealthy() {
        if (share() < MIN_SHARE) {
            return false;
        }
        return served >= SAME_SHARE * (sent - quickErrors);
    }

    public boolean servesAsManyAs(Window other) {
        return share() >= SAME_SHARE * other.share();
    }

    public boolean isDownComparedTo(Window other) {
        return share() < OUTAGE_SHARE * other.share();
    }

    public boolean isMuchSlowerThan(Window other) {
        return latency.compareTo(other.latency.multipliedBy(2).plus(LATENCY_GROWTH)) > 0;
    }
}
