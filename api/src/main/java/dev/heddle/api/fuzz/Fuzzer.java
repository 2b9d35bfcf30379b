package dev.heddle.api.fuzz;

import dev.heddle.api.Fault;
import dev.heddle.api.Property;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * The settings of a search. Each method changes this object and returns it. An invalid value ends the test with an
 * unchecked exception that names it.
 *
 * <p>System properties such as {@code heddle.seed}, and environment variables such as {@code HEDDLE_SEED}, replace the
 * values given here, for example for a longer search at night. docs/settings.md lists all settings.
 */
public interface Fuzzer {
    /**
     * Sets any setting for scenarios by its name, as in {@code set("simulatedTime", Duration.ofMinutes(5))}. The other
     * methods are typed shortcuts for this one.
     *
     * @param values numbers, booleans, durations, constants of enums, or texts as on the command line
     */
    Fuzzer set(String name, Object... values);

    /** Sets the seed; 1 by default. The same seed gives the same executions and the same result. */
    default Fuzzer seed(long value) {
        return set("seed", value);
    }

    /** Sets the maximum number of executions; by default 1,000, or no maximum with a time limit. */
    default Fuzzer executions(long value) {
        return set("executions", value);
    }

    /** Sets the time limit of the search; none by default. */
    default Fuzzer time(Duration value) {
        return set("time", value);
    }

    /** Sets the time limit for minimizing a failure, at which the shortest schedule so far is reported. */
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

    /** Sets the timing; by default the scenario's preference. */
    default Fuzzer timing(TimingModel value) {
        return set("timing", value);
    }

    /** Sets the latencies in simulated time; {@code DATACENTER} by default. */
    default Fuzzer latency(LatencyProfile value) {
        return set("latency", value);
    }

    /** Sets the range of the latencies in simulated time. */
    default Fuzzer latency(Duration least, Duration most) {
        return set("latency", least.toNanos() / 1_000 + "us.." + most.toNanos() / 1_000 + "us");
    }

    /** Sets the time at which the clock begins; by default the scenario's own. */
    default Fuzzer beginsAt(Instant value) {
        return set("beginsAt", value);
    }

    /** Sets the faults, which may be none; by default those that the scenario tolerates. */
    default Fuzzer faults(Fault... values) {
        return set("faults", values.length == 0 ? new Object[] {"none"} : values);
    }

    /** Sets the rounds of commands, faults and recovery in an execution; by default the scenario's own. */
    default Fuzzer rounds(int value) {
        return set("rounds", value);
    }

    /** Switches seeded bugs on. */
    default Fuzzer bugs(String... values) {
        return set("bugs", (Object[]) values);
    }

    /** Sets the scenario's own options, each {@code K} or {@code K=V}. */
    default Fuzzer targetOptions(String... values) {
        return set("targetOptions", (Object[]) values);
    }

    /** Sets the ids of the properties to check; by default all. */
    default Fuzzer properties(String... values) {
        return set("invariants", (Object[]) values);
    }

    /** Sets the ids of properties that are not checked. */
    default Fuzzer skipProperties(String... values) {
        return set("skipInvariants", (Object[]) values);
    }

    /** Sets the built-in properties that are not checked. */
    default Fuzzer skipProperties(Property.BuiltIn... values) {
        return set("skipInvariants", (Object[]) values);
    }

    /** Sets a file with the causes of known failures, one on each line. The search only counts them. */
    default Fuzzer accept(Path value) {
        return set("accept", value);
    }

    /** Sets the number of workers; 1 by default. It does not change the result. */
    default Fuzzer jobs(int value) {
        return set("jobs", value);
    }

    /** Sets the directory of schedules that are replayed first; {@code src/test/heddle} by default. */
    default Fuzzer regressions(Path value) {
        return set("regressions", value);
    }

    /** Replays only one schedule, instead of the corpus and the search. */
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
