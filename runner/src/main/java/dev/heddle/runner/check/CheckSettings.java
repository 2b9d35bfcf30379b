package dev.heddle.runner.check;

import static dev.heddle.runner.check.PropertyNames.number;

import dev.heddle.api.Check;
import dev.heddle.api.Fault;
import dev.heddle.api.ScenarioSupplier;
import dev.heddle.harness.failure.UncontrolledException;
import dev.heddle.harness.fuzz.CampaignOptions;
import dev.heddle.harness.fuzz.Durations;
import dev.heddle.harness.fuzz.HangGuard;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Checks;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Quantity;
import dev.heddle.harness.secret.SecretOptions;
import dev.heddle.harness.strategy.FuzzSettings;
import dev.heddle.jvm.SimulatedJvm;
import dev.heddle.runner.Choices;
import dev.heddle.runner.Nearest;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.TargetSource;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.schedule.Corpus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The settings of a check, and its parts. */
public final class CheckSettings implements Check {
    private static final long DEFAULT_EXECUTIONS = 1_000;
    private static final int DEFAULT_NODES = 4;

    private long seed = 1;
    private long executions;
    private String time = "";
    private long searchNanos = Long.MAX_VALUE;
    private long minimizeNanos = Long.MAX_VALUE;
    private int nodes = DEFAULT_NODES;
    private String network = "fifo";
    private String timing = "";
    private String latency = "";
    private String beginsAt = "";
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

    /** The schedule that a setting names for all tests of the build, or null. */
    private Path ofBuild;

    @Override
    public CheckSettings seed(long value) {
        seed = value;
        return this;
    }

    @Override
    public CheckSettings executions(long value) {
        executions = requireNotNegative("executions", value);
        return this;
    }

    @Override
    public CheckSettings time(Duration value) {
        return time(value.toMillis() + "ms");
    }

    @Override
    public CheckSettings time(String value) {
        searchNanos = limit("time", value);
        time = value;
        return this;
    }

    @Override
    public CheckSettings minimizeTime(String value) {
        minimizeNanos = limit("minimizeTime", value);
        return this;
    }

    private static long requireNotNegative(String setting, long value) {
        if (value < 0) {
            throw new UsageException(setting + " must be 0 or more, was " + value);
        }
        return value;
    }

    /** Parses a time limit into nanoseconds. Returns {@link Long#MAX_VALUE} for an empty text. */
    private static long limit(String setting, String text) {
        return text.isEmpty() ? Long.MAX_VALUE : Durations.nanos(text).orElseThrow(
                () -> new UsageException("invalid " + setting + " '" + text + "'; " + Durations.FORM));
    }

    @Override
    public CheckSettings nodes(int value) {
        nodes = value;
        return this;
    }

    @Override
    public CheckSettings network(String value) {
        network = value;
        return this;
    }

    @Override
    public CheckSettings timing(String value) {
        timing = value;
        return this;
    }

    @Override
    public CheckSettings latency(String value) {
        latency = value;
        return this;
    }

    @Override
    public CheckSettings beginsAt(String value) {
        beginsAt = value;
        return this;
    }

    @Override
    public CheckSettings faults(Fault... values) {
        faults = values.length == 0 ? List.of("none") : Stream.of(values).map(Fault::toString).toList();
        return this;
    }

    @Override
    public CheckSettings bugs(String... values) {
        bugs = List.of(values);
        return this;
    }

    @Override
    public CheckSettings options(String... values) {
        for (String option : values) {
            String[] parts = option.split("=", 2);
            options.put(parts[0], parts.length == 1 ? "" : parts[1]);
        }
        return this;
    }

    @Override
    public CheckSettings invariants(String... values) {
        invariants = List.of(values);
        return this;
    }

    @Override
    public CheckSettings skipInvariants(String... values) {
        skipped = List.of(values);
        return this;
    }

    @Override
    public CheckSettings strategy(String value) {
        strategy = value;
        return this;
    }

    @Override
    public CheckSettings maxDeliveries(long value) {
        maxDeliveries = requireNotNegative("maxDeliveries", value);
        return this;
    }

    @Override
    public CheckSettings jobs(int value) {
        jobs = UsageException.requirePositive("jobs", value);
        return this;
    }

    @Override
    public CheckSettings corpus(String folder) {
        corpus = Path.of(folder);
        return this;
    }

    @Override
    public CheckSettings schedule(String file) {
        only = Path.of(file);
        return this;
    }

    /**
     * Replaces settings by the values of properties such as {@code heddle.seed}, or else of environment variables such
     * as {@code HEDDLE_SEED}.
     *
     * @param given returns the value of a property, or null
     */
    public CheckSettings overriddenBy(UnaryOperator<String> given) {
        return overriddenBy(given, System.getenv());
    }

    CheckSettings overriddenBy(UnaryOperator<String> given, Map<String, String> environment) {
        PropertyNames.requireKnown(System.getProperties().stringPropertyNames(), environment.keySet());
        Function<String, Optional<String>> property = name -> PropertyNames.setting(name, given, environment);
        property.apply("heddle.seed")
                .ifPresent(value -> seed(value.equals("fresh") ? Choices.freshSeed() : number("heddle.seed", value)));
        property.apply("heddle.time").ifPresent(value -> executions(0).time(value));
        property.apply("heddle.executions").ifPresent(value -> executions(number("heddle.executions", value)));
        property.apply("heddle.minimizeTime").ifPresent(this::minimizeTime);
        property.apply("heddle.jobs").ifPresent(value -> jobs((int) number("heddle.jobs", value)));
        property.apply("heddle.faults").ifPresent(value -> faults = List.of(value.split(",")));
        property.apply("heddle.latency").ifPresent(this::latency);
        property.apply("heddle.beginsAt").ifPresent(this::beginsAt);
        property.apply("heddle.schedule").ifPresent(file -> ofBuild = Path.of(file));
        return this;
    }

    @Override
    public void check(ScenarioSupplier scenario) {
        ScenarioName name = ScenarioName.of(scenario);
        overriddenBy(System::getProperty);
        CallingTest test = CallingTest.ofCaller(name.method());
        for (TestCase one : cases(name, scenario.getClass(), test)) {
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
    public List<TestCase> cases(ScenarioName scenario, Class<?> caller, CallingTest test) {
        SimulatedJvm.requireOutside("searches a scenario", "simulations cannot be nested, so run it as a plain test");
        LoadedScenario loaded = new LoadedScenario(scenario.id(), caller);
        Corpus schedules = new Corpus(corpus, scenario::isNamedBy);
        List<TestCase> cases = new ArrayList<>();
        Path single = isOwn(ofBuild, scenario, caller) ? ofBuild : only;
        for (Path file : single == null ? schedules.schedules() : List.of(single)) {
            String name = single == null ? schedules.name(file) : String.valueOf(file.getFileName());
            cases.add(new TestCase(name, new CorpusCase(name, file, scenario, loaded, test), test));
        }
        if (single == null) {
            cases.add(new TestCase(nameOfSearch(), new FuzzCase(this, scenario, loaded, test), test));
            new Corpus(corpus, target -> ScenarioName.isOrphan(target, caller.getClassLoader())).schedules()
                    .forEach(file -> Corpus.targetOf(file).ifPresent(
                            target -> cases.add(new TestCase(schedules.name(file), () -> orphan(file, target), test))));
        }
        return cases;
    }

    /**
     * Returns false for null, and for the schedule of another test. This scenario is then checked as usual, so that a
     * variable that was left in a shell cannot make it pass.
     */
    private static boolean isOwn(Path schedule, ScenarioName scenario, Class<?> caller) {
        if (schedule == null) {
            return false;
        }
        // The case of a file that is missing or has no target reports that.
        String target = Files.isRegularFile(schedule) ? Corpus.targetOf(schedule).orElse(scenario.id()) : scenario.id();
        if (scenario.isNamedBy(target) || ScenarioName.isOrphan(target, caller.getClassLoader())) {
            return true;
        }
        TestLog.print(schedule + " belongs to " + target + ", so " + scenario.id() + " is checked as usual");
        return false;
    }

    private static void orphan(Path schedule, String target) {
        throw new UsageException(schedule + " is never replayed, because there is no scenario " + target
                + "; correct its target, or delete it; if it is another module's, give each module its own corpus");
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
        TreeMap<String, String> masked = new TreeMap<>(options);
        masked.replaceAll((key, value) -> SecretOptions.GIVEN.maskAndKeep(scenario.id(), key + "=" + value)
                .substring(key.length() + 1));
        Header header = Header.of(scenario.id(), nodes, seed)
                .withNetwork(NetworkKind.valueOf(
                        Nearest.checked("network", network, List.of("fifo", "udp")).toUpperCase(Locale.ROOT)))
                .withBugs(bugs)
                .withTargetOptions(masked)
                .withChecks(new Checks(invariants, skipped));
        ResolvedTarget resolved = open(source, header).withOptionsOfBugs();
        return resolved.withTiming(
                Choices.timing(timing, latency, resolved.target()).withBeginsAt(Choices.beginsAt(beginsAt)));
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
