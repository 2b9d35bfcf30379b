package dev.heddle.api;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * The settings of a check. Each method changes this object and returns it. An invalid value ends the check with an
 * unchecked exception that names it.
 *
 * <p>System properties such as {@code heddle.seed}, and environment variables such as {@code HEDDLE_SEED}, replace the
 * values given here, for example for a longer search at night. docs/settings.md lists all settings.
 */
public interface Check {
    /**
     * Sets any setting for scenarios by its name, as in {@code set("virtualTime", Duration.ofMinutes(5))}. The other
     * methods are typed shortcuts for this one.
     *
     * @param values numbers, booleans, durations, constants of enums, or texts as on the command line
     */
    Check set(String name, Object... values);

    /** Sets the seed; 1 by default. The same seed gives the same executions and the same result. */
    default Check seed(long value) {
        return set("seed", value);
    }

    /** Sets the maximum number of executions; by default 1,000, or no maximum with a time limit. */
    default Check executions(long value) {
        return set("executions", value);
    }

    /** Sets the time limit of the search; none by default. */
    default Check time(Duration value) {
        return set("time", value);
    }

    /** Sets the time limit for minimizing a find, at which the shortest schedule so far is reported. */
    default Check minimizeTime(Duration value) {
        return set("minimizeTime", value);
    }

    /** Sets the number of nodes, unless the scenario has a fixed number; 4 by default. */
    default Check nodes(int value) {
        return set("nodes", value);
    }

    /** Sets the network; {@code FIFO} by default. */
    default Check network(NetworkModel value) {
        return set("network", value);
    }

    /** Sets the timing; by default the scenario's preference. */
    default Check timing(TimingModel value) {
        return set("timing", value);
    }

    /** Sets the latencies in simulated time; {@code DATACENTER} by default. */
    default Check latency(LatencyProfile value) {
        return set("latency", value);
    }

    /** Sets the range of the latencies in simulated time. */
    default Check latency(Duration least, Duration most) {
        return set("latency", least.toNanos() / 1_000 + "us.." + most.toNanos() / 1_000 + "us");
    }

    /** Sets the time at which the clock begins; by default the scenario's own. */
    default Check beginsAt(Instant value) {
        return set("beginsAt", value);
    }

    /** Sets the faults, which may be none; by default those that the scenario tolerates. */
    default Check faults(Fault... values) {
        return set("faults", values.length == 0 ? new Object[] {"none"} : values);
    }

    /** Sets the rounds of commands, faults and recovery in an execution; by default the scenario's own. */
    default Check rounds(int value) {
        return set("rounds", value);
    }

    /** Switches seeded bugs on. */
    default Check bugs(String... values) {
        return set("bugs", (Object[]) values);
    }

    /** Sets the scenario's own options, each {@code K} or {@code K=V}. */
    default Check targetOptions(String... values) {
        return set("targetOptions", (Object[]) values);
    }

    /** Sets the ids of the invariants to check; by default all. */
    default Check invariants(String... values) {
        return set("invariants", (Object[]) values);
    }

    /** Sets the ids of invariants that are not checked, such as {@code no-changed-message}. */
    default Check skipInvariants(String... values) {
        return set("skipInvariants", (Object[]) values);
    }

    /** Sets a file with the causes of known finds, one on each line. The search only counts them. */
    default Check accept(Path value) {
        return set("accept", value);
    }

    /** Sets the number of workers; 1 by default. It does not change the result. */
    default Check jobs(int value) {
        return set("jobs", value);
    }

    /** Sets the folder of schedules that are replayed first; {@code src/test/heddle} by default. */
    default Check corpus(Path value) {
        return set("corpus", value);
    }

    /** Replays only one schedule, instead of the corpus and the search. */
    default Check schedule(Path value) {
        return set("schedule", value);
    }

    /**
     * Runs the scenario's saved schedules and then random executions.
     *
     * @param scenario a method reference or a lambda; must not capture variables, because Heddle reloads its class
     * @throws AssertionError if an invariant is violated
     */
    void check(ScenarioSupplier scenario);
}
