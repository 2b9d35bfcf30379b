package dev.heddle.runner.check;

import static dev.heddle.runner.check.PropertyNames.number;

import dev.heddle.api.ScenarioSupplier;
import dev.heddle.harness.fuzz.CampaignOptions;
import dev.heddle.harness.fuzz.Durations;
import dev.heddle.harness.fuzz.HangGuard;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Checks;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.strategy.FuzzSettings;
import dev.heddle.harness.world.UncontrolledException;
import dev.heddle.runner.Choices;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.TargetSource;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.Corpus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The settings of a check. Each method changes this object and returns it.
 *
 * <p>The system properties {@code heddle.seed} (a number, or {@code fresh}), {@code heddle.executions}, {@code
 * heddle.time}, {@code heddle.minimizeTime}, {@code heddle.jobs}, {@code heddle.faults} and {@code heddle.latency}, or
 * the environment variables {@code HEDDLE_SEED} and so on, replace the values given here, for example for a longer
 * search at night. {@code heddle.schedule} names a single schedule to replay.
 */
public final class Check {
    private static final long DEFAULT_EXECUTIONS = 1_000;
    private static final int DEFAULT_NODES = 4;

    private long seed = 1;
    private long executions;
    private String time = "";
    private long searchNanos = Long.MAX_VALUE;
    private long minimizeNanos = Long.MAX_VALUE;
    private int nodes = DEFAULT_NODES;
    private NetworkKind network = NetworkKind.FIFO;
    private String timing = "";
    private String latency = "";
    private List<String> faults = List.of();
    private List<String> bugs = List.of();
    private final TreeMap<String, String> options = new TreeMap<>();
    private List<String> invariants = List.of();
    private List<String> skipped = List.of();
    private String strategy = "";
    private long maxDeliveries;
    private int jobs = 1;
    private Path corpus = Path.of("src", "test", "heddle");
    private Path only;

    /** Sets the seed; 1 by default. The same seed gives the same executions and the same result. */
    public Check seed(long value) {
        seed = value;
        return this;
    }

    /** Sets the maximum number of executions; 0 for 1,000, or for no limit if a time is given. */
    public Check executions(long value) {
        executions = value;
        return this;
    }

    /** Sets the time limit of the search; none by default. */
    public Check time(Duration value) {
        return time(value.toMillis() + "ms");
    }

    /** Sets the time limit of the search, such as {@code 30s} or {@code 5m}; empty for no limit. */
    public Check time(String value) {
        searchNanos = limit("time", value);
        time = value;
        return this;
    }

    /**
     * Sets the time limit for minimizing a find, such as {@code 30s}; empty for no limit, which is the default. At the
     * limit, the shortest schedule so far is reported.
     */
    public Check minimizeTime(String value) {
        minimizeNanos = limit("minimizeTime", value);
        return this;
    }

    /** Parses a time limit into nanoseconds. Returns {@link Long#MAX_VALUE} for an empty text. */
    private static long limit(String setting, String text) {
        return text.isEmpty() ? Long.MAX_VALUE : Durations.nanos(text).orElseThrow(
                () -> new UsageException("invalid " + setting + " '" + text + "'; " + Durations.FORM));
    }

    /** Sets the number of nodes, unless the scenario has a fixed number; 4 by default. */
    public Check nodes(int value) {
        nodes = value;
        return this;
    }

    /** Sets the guarantees of the network. */
    public Check network(NetworkKind value) {
        network = value;
        return this;
    }

    /** Sets the timing, {@code asynchronous} or {@code simulated}; empty for the scenario's preference. */
    public Check timing(String value) {
        timing = value;
        return this;
    }

    /**
     * Sets the latencies in simulated time: {@code datacenter}, {@code wan}, {@code lossy}, or a range such as {@code
     * 1ms..50ms}; empty for the default.
     */
    public Check latency(String value) {
        latency = value;
        return this;
    }

    /** Sets the kinds of fault, or {@code none}, or {@code all}; by default those that the scenario tolerates. */
    public Check faults(String... values) {
        faults = List.of(values);
        return this;
    }

    /** Switches seeded bugs on. */
    public Check bugs(String... values) {
        bugs = List.of(values);
        return this;
    }

    /** Sets the scenario's own options, each {@code K} or {@code K=V}. */
    public Check options(String... values) {
        for (String option : values) {
            String[] parts = option.split("=", 2);
            options.put(parts[0], parts.length == 1 ? "" : parts[1]);
        }
        return this;
    }

    /** Sets the ids of the invariants to check; by default all. */
    public Check invariants(String... values) {
        invariants = List.of(values);
        return this;
    }

    /** Sets the ids of invariants that are not checked, such as {@code no-changed-message}. */
    public Check skipInvariants(String... values) {
        skipped = List.of(values);
        return this;
    }

    /** Sets the strategy; empty for the default. */
    public Check strategy(String value) {
        strategy = value;
        return this;
    }

    /** Sets the maximum number of deliveries in an execution; 0 for the scenario's limits. */
    public Check maxDeliveries(long value) {
        maxDeliveries = value;
        return this;
    }

    /** Sets the number of workers; 1 by default. It does not change the result. */
    public Check jobs(int value) {
        jobs = Math.max(1, value);
        return this;
    }

    /** Sets the folder of schedules that are replayed first; {@code src/test/heddle} by default. */
    public Check corpus(String folder) {
        corpus = Path.of(folder);
        return this;
    }

    /**
     * Replaces settings by the values of properties such as {@code heddle.seed}, or else of environment variables such
     * as {@code HEDDLE_SEED}.
     *
     * @param given returns the value of a property, or null
     */
    public Check overriddenBy(UnaryOperator<String> given) {
        return overriddenBy(given, System.getenv());
    }

    Check overriddenBy(UnaryOperator<String> given, Map<String, String> environment) {
        PropertyNames.requireKnown(System.getProperties().stringPropertyNames(), environment.keySet());
        Function<String, Optional<String>> property = name -> PropertyNames.setting(name, given, environment);
        property.apply("heddle.seed").ifPresent(value ->
                seed(value.equals("fresh") ? Choices.freshSeed() : number("heddle.seed", value)));
        property.apply("heddle.time").ifPresent(value -> executions(0).time(value));
        property.apply("heddle.executions").ifPresent(value -> executions(number("heddle.executions", value)));
        property.apply("heddle.minimizeTime").ifPresent(this::minimizeTime);
        property.apply("heddle.jobs").ifPresent(value -> jobs((int) number("heddle.jobs", value)));
        property.apply("heddle.faults").ifPresent(value -> faults(value.split(",")));
        property.apply("heddle.latency").ifPresent(this::latency);
        property.apply("heddle.schedule").ifPresent(value -> only = Path.of(value));
        return this;
    }

    /**
     * Runs the scenario's saved schedules and then random executions.
     *
     * @param scenario a method reference or a lambda; must not capture variables, because Heddle reloads its class
     * @throws AssertionError if an invariant is violated
     */
    public void check(ScenarioSupplier scenario) {
        ScenarioName name = ScenarioName.of(scenario);
        overriddenBy(System::getProperty);
        Verdict verdict = Verdict.ofCaller(name.method());
        for (TestCase one : cases(name, scenario.getClass(), verdict)) {
            try {
                one.run();
            } catch (StaleScheduleException stale) {
                System.err.println(stale.getMessage());
            }
        }
    }

    /**
     * Returns the parts of the check: each saved schedule, and the search.
     *
     * @param caller a class whose loader finds the application
     */
    public List<TestCase> cases(ScenarioName scenario, Class<?> caller, Verdict verdict) {
        LoadedScenario loaded = new LoadedScenario(scenario.id(), caller);
        Corpus schedules = new Corpus(corpus, scenario::isNamedBy);
        List<TestCase> cases = new ArrayList<>();
        for (Path file : only == null ? schedules.schedules() : List.of(only)) {
            String name = only == null ? schedules.name(file) : String.valueOf(file.getFileName());
            cases.add(new TestCase(name, new CorpusCase(name, file, scenario, loaded, verdict), verdict));
        }
        if (only == null) {
            cases.add(new TestCase(nameOfSearch(), new FuzzCase(this, scenario, loaded, verdict), verdict));
        }
        return cases;
    }

    private String nameOfSearch() {
        String count = executions() == Long.MAX_VALUE ? "" : ", " + Quantity.of(executions(), "execution");
        return "fuzz seed " + seed + count + (time.isEmpty() ? "" : ", " + time);
    }

    long seed() {
        return seed;
    }

    /** Returns the maximum number of executions, or {@link Long#MAX_VALUE} if only the time is limited. */
    long executions() {
        return executions > 0 ? executions : time.isEmpty() ? DEFAULT_EXECUTIONS : Long.MAX_VALUE;
    }

    long minimizeNanos() {
        return minimizeNanos;
    }

    Path corpus() {
        return corpus;
    }

    /** Finds and configures the target of the search. */
    ResolvedTarget open(TargetSource source, ScenarioName scenario) {
        Header header = Header.of(scenario.id(), nodes, seed)
                .withNetwork(network)
                .withBugs(bugs)
                .withTargetOptions(options)
                .withChecks(new Checks(invariants, skipped, 1));
        ResolvedTarget resolved = open(source, header).withOptionsOfBugs();
        return resolved.withTiming(Choices.timing(timing, latency, resolved.target()));
    }

    /** Finds and configures the target of a schedule. */
    static ResolvedTarget open(TargetSource source, Header header) {
        return guarded(() -> ResolvedTarget.open(source, header, ""));
    }

    /** Loads or configures a scenario. A scenario that hangs is an error of the test. */
    static <T> T guarded(Callable<T> work) {
        try {
            return HangGuard.open(work);
        } catch (UncontrolledException hung) {
            throw new UsageException(hung.getMessage() + "; " + hung.behavior().remedy(), hung.getCause());
        }
    }

    /** Returns the options of a search on this target. */
    CampaignOptions campaign(ResolvedTarget resolved) {
        Header header = resolved.header();
        Target target = resolved.target();
        FuzzSettings fuzz = new FuzzSettings(target.workload(), target.clients(), target.preferences().commands(),
                Choices.faults(faults, target, header.network()), target.preferences().weights());
        RunOptions run = RunOptions.of(header)
                .withLimits(Choices.limits(maxDeliveries, Long.MAX_VALUE, target, header.timing()));
        return new CampaignOptions(
                header, Set.copyOf(resolved.invariants()), run, Choices.strategy(strategy, header.timing()), fuzz,
                executions(), searchNanos, jobs, false);
    }
}
