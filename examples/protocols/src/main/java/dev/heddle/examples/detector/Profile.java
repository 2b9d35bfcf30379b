package dev.heddle.examples.detector;

import dev.heddle.harness.schedule.Latency;

/**
 * The delays and outages of a kind of network.
 *
 * <p>Delays are half of the mean round trips that Bailis et al. measured on EC2 ("Highly Available Transactions",
 * PVLDB 7(3), 2013, Table 1), between California and Virginia and within an availability zone. Downtimes follow the
 * survey of Bailis and Kingsbury ("The Network is Reliable", CACM 57(9), 2014): 1.2 to 2.7 days a year for a
 * wide-area link (Turner et al., SIGCOMM 2010), of which this profile uses the middle, and 0.3 days within a data
 * centre (Gill et al., SIGCOMM 2011). The mean outage of five minutes is about the repair time in a data centre. The
 * exponential times between outages and repairs are this example's choice.
 *
 * @param id the name on the command line
 * @param delayMillis the mean message delay
 * @param downtimeDays the days per year during which a link is down
 * @param step the factor by which the delay grows from one table row to the next
 */
record Profile(String id, double delayMillis, double downtimeDays, int step) {
    static final Profile WAN = new Profile("wan", 42, 2, 2);
    static final Profile DATACENTER = new Profile("datacenter", 0.275, 0.3, 4);

    /** The mean length of an outage. */
    static final double OUTAGE_MINUTES = 5;
    private static final double MICROS_OF_MILLI = 1000;
    private static final double LEAST = 0.1;
    private static final double MOST = 2.5;

    private static final double DAYS_OF_YEAR = 365;

    /** Returns a latency range around this profile's mean delay, scaled by {@code factor}. */
    Latency latency(double factor) {
        double mean = delayMillis * factor * MICROS_OF_MILLI;
        return new Latency((long) (mean * LEAST), (long) (mean * MOST), 0);
    }

    /** Returns the mean time between two outages, in minutes. */
    double uptimeMinutes() {
        double down = downtimeDays / DAYS_OF_YEAR;
        return OUTAGE_MINUTES * (1 - down) / down;
    }
}
