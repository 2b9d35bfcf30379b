package dev.heddle.api.fuzz;

import dev.heddle.api.Fault;
import dev.heddle.api.Property;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * The settings of a search. Each method changes this object and returns it. An invalid value fails the test with an
 * unchecked exception that names it.
 *
 * <p>System properties such as {@code heddle.seed}, and environment variables such as {@code HEDDLE_SEED}, override the
 * values given here, for example for a longer nightly search. docs/settings.md lists all settings.
 */
public interface Fuzzer {
    /**
     * Sets any scenario setting by name, as in {@code set("simulatedTime", Duration.ofMinutes(5))}. The other
     * methods are typed shortcuts for this one.
     *
     * @param values numbers, booleans, durations, enum constants, or strings as on the command line
     */
    Fuzzer set(String name, Object... values);

    /** Sets the seed; 1 by default. The same seed gives the same executions and the same result. */
    default Fuzzer seed(long value) {
        return set("seed", value);
    }

    /** Sets the maximum number of executions; by default 1,000, or unlimited if a time limit is set. */
    default Fuzzer executions(long value) {
        return set("executions", value);
    }

    /** Sets the time limit of the search; by default one to ten minutes, or none if the executions are set. */
    default Fuzzer time(Duration value) {
        return set("time", value);
    }

    /** Sets the time limit for minimizing a failure. When it expires, the shortest schedule so far is reported. */
    default Fuzzer minimizeTime(Duration value) {
        return set("minimizeTime", value);
    }

    /** Sets the number of nodes, unless the scenario has a fixed number; 4 by default. */
    default Fuzzer nodes(int value) {
        return set("nodes", value);
    }

    /** Sets the network; {@code FIFO} by default. */
    default Fuzzer network(NetworkModel value) {
        return set("network", value);
    }

    /** Sets the timing model; defaults to the scenario's preference. */
    default Fuzzer timing(TimingModel value) {
        return set("timing", value);
    }

    /** Sets the latencies in simulated time; {@code DATACENTER} by default. */
    default Fuzzer latency(LatencyProfile value) {
        return set("latency", value);
    }

    /** Sets the latency range in simulated time. */
    default Fuzzer latency(Duration least, Duration most) {
        return set("latency", least.toNanos() / 1_000 + "us.." + most.toNanos() / 1_000 + "us");
    }

    /** Sets the clock's start time; defaults to the scenario's setting. */
    default Fuzzer beginsAt(Instant value) {
        return set("beginsAt", value);
    }

    /** Sets the faults to inject, if any; defaults to those that the scenario tolerates. */
    default Fuzzer faults(Fault... values) {
        return set("faults", values.length == 0 ? new Object[] {"none"} : values);
    }

    /**
     * Sets the number of rounds of commands, faults and recovery in an execution; defaults to the scenario's setting.
     */
    default Fuzzer rounds(int value) {
        return set("rounds", value);
    }

    /** Enables seeded bugs. */
    default Fuzzer bugs(String... values) {
        return set("bugs", (Object[]) values);
    }

    /** Sets the scenario's own options, each {@code K} or {@code K=V}. */
    default Fuzzer targetOptions(String... values) {
        return set("targetOptions", (Object[]) values);
    }

    /** Sets the ids of the properties to check; all by default. */
    default Fuzzer properties(String... values) {
        return set("properties", (Object[]) values);
    }

    /** Sets the ids of properties that are not checked. */
    default Fuzzer skipProperties(String... values) {
        return set("skipProperties", (Object[]) values);
    }

    /** Sets the built-in properties that are not checked. */
    default Fuzzer skipProperties(Property.BuiltIn... values) {
        return set("skipProperties", (Object[]) values);
    }

    /** Sets the list of accepted failures, with one signature per line. Matching failures are only counted. */
    default Fuzzer accept(Path value) {
        return set("accept", value);
    }

    /** Sets the number of workers; 1 by default. It does not change the result. */
    default Fuzzer jobs(int value) {
        return set("jobs", value);
    }

    /** Sets the directory of regression schedules, which are replayed first; {@code src/test/heddle} by default. */
    default Fuzzer regressions(Path value) {
        return set("regressions", value);
    }

    /** Replays only one schedule, instead of the regression schedules and the search. */
    default Fuzzer schedule(Path value) {
        return set("schedule", value);
    }

    /**
     * Runs the scenario's saved schedules and then random executions.
     *
     * @param scenario a method reference or a lambda; must not capture variables, because Heddle reloads its class
     * @throws AssertionError if a property is violated
     */
    void fuzz(ScenarioSupplier scenario);
}
