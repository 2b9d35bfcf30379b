package dev.heddle.api;

import java.time.Duration;

/**
 * The settings of a check. Each method changes this object and returns it. An invalid value ends the check with an
 * unchecked exception that names it.
 *
 * <p>The system properties {@code heddle.seed} (a number, or {@code fresh}), {@code heddle.executions}, {@code
 * heddle.time}, {@code heddle.minimizeTime}, {@code heddle.jobs}, {@code heddle.faults}, {@code heddle.latency} and
 * {@code heddle.beginsAt}, or the environment variables {@code HEDDLE_SEED} and so on, replace the values given here,
 * for example for a longer search at night. {@code heddle.schedule} names a single schedule to replay.
 */
public interface Check {

    /** Sets the seed; 1 by default. The same seed gives the same executions and the same result. */
    Check seed(long value);

    /**
     * Sets the maximum number of executions; 0, the default, means 1,000 without a time limit and no maximum with one.
     */
    Check executions(long value);

    /** Sets the time limit of the search; none by default. */
    Check time(Duration value);

    /** Sets the time limit of the search, such as {@code 30s} or {@code 5m}; empty for no limit. */
    Check time(String value);

    /**
     * Sets the time limit for minimizing a find, such as {@code 30s}; empty for no limit, which is the default. At the
     * limit, the shortest schedule so far is reported.
     */
    Check minimizeTime(String value);

    /** Sets the number of nodes, unless the scenario has a fixed number; 4 by default. */
    Check nodes(int value);

    /** Sets the network: {@code fifo}, the default, or {@code udp}, which loses, duplicates and reorders messages. */
    Check network(String value);

    /** Sets the timing, {@code asynchronous} or {@code simulated}; empty for the scenario's preference. */
    Check timing(String value);

    /**
     * Sets the latencies in simulated time: {@code datacenter}, {@code wan}, {@code lossy}, or a range such as {@code
     * 1ms..50ms}; empty for the default.
     */
    Check latency(String value);

    /**
     * Sets the time at which the clock begins, such as {@code 2028-02-29} or {@code 2028-02-29T23:59:30Z}; empty for
     * the scenario's own.
     */
    Check beginsAt(String value);

    /** Sets the faults, which may be none; by default those that the scenario tolerates. */
    Check faults(Fault... values);

    /** Switches seeded bugs on. */
    Check bugs(String... values);

    /** Sets the scenario's own options, each {@code K} or {@code K=V}. */
    Check options(String... values);

    /** Sets the ids of the invariants to check; by default all. */
    Check invariants(String... values);

    /** Sets the ids of invariants that are not checked, such as {@code no-changed-message}. */
    Check skipInvariants(String... values);

    /**
     * Sets the strategy that orders messages in asynchronous time, as {@code heddle list} names it; empty for the
     * default.
     */
    Check strategy(String value);

    /** Sets the maximum number of deliveries in an execution; 0 for the scenario's limits. */
    Check maxDeliveries(long value);

    /** Sets the number of workers; 1 by default. It does not change the result. */
    Check jobs(int value);

    /** Sets the folder of schedules that are replayed first; {@code src/test/heddle} by default. */
    Check corpus(String folder);

    /** Replays only one schedule, instead of the corpus and the search. */
    Check schedule(String file);

    /**
     * Runs the scenario's saved schedules and then random executions.
     *
     * @param scenario a method reference or a lambda; must not capture variables, because Heddle reloads its class
     * @throws AssertionError if an invariant is violated
     */
    void check(ScenarioSupplier scenario);
}
