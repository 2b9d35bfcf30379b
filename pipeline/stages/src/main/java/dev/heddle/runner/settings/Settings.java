package dev.heddle.runner.settings;

import static dev.heddle.runner.settings.OptionGroup.FAILURES;
import static dev.heddle.runner.settings.OptionGroup.INJECTION;
import static dev.heddle.runner.settings.OptionGroup.LENGTH;
import static dev.heddle.runner.settings.OptionGroup.MACHINES;
import static dev.heddle.runner.settings.OptionGroup.RUN;
import static dev.heddle.runner.settings.OptionGroup.SIMULATION;
import static dev.heddle.runner.settings.OptionGroup.SUBJECT;
import static dev.heddle.runner.settings.OptionGroup.VERDICT;
import static dev.heddle.runner.settings.Setting.Scope.BOTH;
import static dev.heddle.runner.settings.Setting.Scope.EXISTING_TESTS;
import static dev.heddle.runner.settings.Setting.Scope.SCENARIOS;
import static dev.heddle.runner.settings.Setting.Topic.CHECKS;
import static dev.heddle.runner.settings.Setting.Topic.EXECUTION;
import static dev.heddle.runner.settings.Setting.Topic.JVM;
import static dev.heddle.runner.settings.Setting.Topic.PROCESS;
import static dev.heddle.runner.settings.Setting.Topic.SEARCH;
import static dev.heddle.runner.settings.Setting.Topic.TARGET;
import static dev.heddle.runner.settings.ValueType.Arity.LIST;
import static dev.heddle.runner.settings.ValueType.Arity.REPEATED;
import static dev.heddle.runner.settings.ValueType.DIRECTORY;
import static dev.heddle.runner.settings.ValueType.DURATION;
import static dev.heddle.runner.settings.ValueType.FILE;
import static dev.heddle.runner.settings.ValueType.FLAG;
import static dev.heddle.runner.settings.ValueType.choice;
import static dev.heddle.runner.settings.ValueType.names;
import static dev.heddle.runner.settings.ValueType.number;
import static dev.heddle.runner.settings.ValueType.of;
import static dev.heddle.runner.settings.ValueType.texts;

import dev.heddle.harness.run.Limits;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.Latency;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Replacement;
import dev.heddle.harness.schedule.StartDate;
import dev.heddle.harness.schedule.Timing.Model;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.runner.Shard;
import dev.heddle.runner.settings.Setting.Role;
import dev.heddle.runner.settings.Setting.Scope;
import dev.heddle.runner.settings.Setting.Topic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The table of all settings. Each row defines a command-line option, a system property, an environment
 * variable, a Maven configuration element, a name for {@code Fuzzer.set}, and a row in docs/settings.md.
 */
public final class Settings {
    // The options objects that a setting can be bound to.
    static final Bindings<Header> HEADER = new Bindings<>();
    static final Bindings<Limits> LIMITS = new Bindings<>();
    static final Bindings<FuzzSettings> EVENTS = new Bindings<>();
    static final Bindings<InterleavingPlan> TEST_PLAN = new Bindings<>();

    private static final List<Setting<?>> ALL = new ArrayList<>();

    public static final Setting<List<String>> BUGS = add("bugs",
            new Role(SCENARIOS, TARGET, SUBJECT),
            names("ID", REPEATED),
            "The seeded bugs to enable, or 'none'. Default: none, or as recorded in a schedule.");

    public static final Setting<List<String>> TARGET_OPTIONS = add("targetOptions",
            new Role(SCENARIOS, TARGET, SUBJECT),
            texts("K[=V]"),
            "Options that the scenario defines. 'heddle list' shows them.");

    public static final Setting<Integer> NODES = add("nodes",
            new Role(SCENARIOS, TARGET, SUBJECT),
            number(1, 1_000).withDefault("4"),
            "The number of nodes, unless the scenario has a fixed number.");

    public static final Setting<NetworkKind> NETWORK = add("network",
            new Role(SCENARIOS, TARGET, SIMULATION),
            choice("network", NetworkKind.values(), NetworkKind::id).withDefault("fifo"),
            "fifo keeps messages in order, like TCP; udp loses, duplicates and reorders them.",
            HEADER.bind(Header::withNetwork));

    public static final Setting<Model> TIMING = add("timing",
            new Role(SCENARIOS, TARGET, SIMULATION),
            choice("timing", Model.values(), Model::id),
            "In asynchronous time, message delays are unbounded and timers can fire at any time; in simulated time,"
                    + " messages have latencies and timers fire when due. Default: the scenario's, usually simulated.");

    public static final Setting<Latency> LATENCY = add("latency",
            new Role(SCENARIOS, TARGET, SIMULATION),
            of("PROFILE", Latency::parse).withDefault("datacenter"),
            "The latencies in simulated time: datacenter, wan, lossy, or a range such as 1ms..50ms.");

    public static final Setting<StartDate> BEGINS_AT = add("beginsAt",
            new Role(BOTH, TARGET, SIMULATION),
            of("DATE", StartDate::parse),
            "The clock's start time, such as 2028-02-29 or 2028-02-29T23:59:30Z. Default: the"
                    + " scenario's, or else 2026-01-01.",
            TEST_PLAN.bind(InterleavingPlan::withBeginsAt));

    public static final Setting<Set<Replacement>> REAL = add("real",
            new Role(BOTH, TARGET, SIMULATION),
            ValueType.REPLACEMENTS,
            "The parts of Akka or Pekko that run themselves, instead of Heddle's replacements: "
                    + String.join(", ", Replacement.ids()) + ". Default: none.",
            HEADER.bind(Header::withReal).andThen(TEST_PLAN.bind(InterleavingPlan::withReal)));

    public static final Setting<List<String>> FAULTS = add("faults",
            new Role(SCENARIOS, EXECUTION, INJECTION),
            names("LIST|none|all", LIST),
            "The faults to inject, such as crash,partition. 'all' adds the network's non-Byzantine faults to the"
                    + " default. Default: the faults that the scenario tolerates.");

    public static final Setting<Map<String, Double>> WEIGHTS = add("weights",
            new Role(SCENARIOS, EXECUTION, INJECTION),
            ValueType.WEIGHTS,
            "The relative weights of events, such as command=5,crash=0.1. Default: random for each execution.");

    public static final Setting<Integer> COMMANDS = add("commands",
            new Role(SCENARIOS, EXECUTION, LENGTH),
            number(0, Integer.MAX_VALUE),
            "The maximum number of client commands in an execution. Default: random for each execution.",
            EVENTS.bind((events, commands) -> new FuzzSettings(events.workload(), events.clients(), commands,
                    events.faults(), events.weights(), events.rolloutGap(), events.sweep())));

    public static final Setting<Long> MAX_DELIVERIES = add("maxDeliveries",
            new Role(SCENARIOS, EXECUTION, LENGTH),
            number(1),
            "The maximum number of message deliveries in an execution. Overrides the scenario's delivery and time"
                    + " limits.");

    public static final Setting<Long> SIMULATED_TIME = add("simulatedTime",
            new Role(SCENARIOS, EXECUTION, LENGTH),
            DURATION,
            "The simulated time of an execution before its recovery phase. Overrides the scenario's delivery and"
                    + " time limits.");

    public static final Setting<Integer> ROUNDS = add("rounds",
            new Role(SCENARIOS, EXECUTION, LENGTH),
            number(1, Integer.MAX_VALUE),
            "The number of rounds of commands, faults and recovery in an execution. Default: the scenario's.",
            LIMITS.bind(Limits::withRounds));

    public static final Setting<Integer> TRIALS = add("trials",
            new Role(SCENARIOS, EXECUTION, INJECTION),
            number(0, Integer.MAX_VALUE),
            "The number of trials before each random execution in the sweep, which makes each call fail in turn; 0"
                    + " disables the sweep. Default: 32, of which at most 4 per round need a start or a recovery phase"
                    + " of their own; 0 for a workload on several processes.");

    public static final Setting<Long> ROLLOUT_GAP = add("rolloutGap",
            new Role(SCENARIOS, EXECUTION, INJECTION),
            DURATION,
            "How long all nodes must be available before a rolling update replaces the next node. Default: 20s.");

    public static final Setting<List<String>> PROPERTIES = add("properties",
            new Role(SCENARIOS, CHECKS, VERDICT),
            names("ID", REPEATED),
            "Check only these properties. Default: all, or as recorded in a schedule.");

    public static final Setting<List<String>> SKIP_PROPERTIES = add("skipProperties",
            new Role(SCENARIOS, CHECKS, VERDICT),
            names("ID", REPEATED),
            "The properties to skip. Default: none, or as recorded in a schedule.");

    public static final Setting<Long> SEED = add("seed",
            new Role(BOTH, SEARCH, RUN),
            number(Long.MIN_VALUE),
            "The seed for all random choices. In a build, 'fresh' draws a new seed. Default: 1, but fresh"
                    + " for the fuzz and audit commands.");

    public static final Setting<Long> EXECUTIONS = add("executions",
            new Role(BOTH, SEARCH, RUN),
            number(1),
            "The maximum number of executions. Default: no limit if a time is given; otherwise 500 for an"
                    + " existing test, 1,000 for a scenario in a build, and 20 for an audit.");

    public static final Setting<Long> TIME = add("time",
            new Role(BOTH, SEARCH, RUN),
            DURATION,
            "The time limit, such as 30s or 5m. Default: no limit if a number of executions is given. Otherwise"
                    + " existing tests get 5m once each has run, and a scenario gets a minute, and then until its"
                    + " obligations are met, for at most 10m.");

    public static final Setting<String> SINCE = add("since",
            new Role(EXISTING_TESTS, SEARCH, SUBJECT),
            of("REF", String::strip),
            "Search only the tests that run lines which have changed since this Git commit or branch. The other"
                    + " tests run once.");

    public static final Setting<List<String>> WAIVE = add("waives",
            new Role(BOTH, SEARCH, VERDICT),
            texts("NAME"),
            "The obligations for which a pass needs no evidence, such as swept or 'served:GET /admin'.");

    public static final Setting<Boolean> KEEP_GOING = add("keepGoing",
            new Role(SCENARIOS, SEARCH, RUN),
            FLAG,
            "Continue after a violation, steer away from it, and report each distinct failure once.");

    public static final Setting<Long> MINIMIZE_TIME = add("minimizeTime",
            new Role(SCENARIOS, SEARCH, RUN),
            DURATION,
            "The time limit for minimizing each failure. Default: 3m, or no limit if you set the search's budget.");

    public static final Setting<Boolean> NO_MINIMIZE = add("noMinimize",
            new Role(SCENARIOS, PROCESS, RUN),
            FLAG,
            "Do not minimize failures.");

    public static final Setting<Integer> JOBS = add("jobs",
            new Role(BOTH, PROCESS, RUN),
            number(1, 1_024),
            "The number of parallel workers. Does not affect the result. Default: all cores, but 1 for a"
                    + " scenario within a test.");

    public static final Setting<Path> REGRESSIONS = add("regressions",
            new Role(BOTH, PROCESS, FAILURES),
            DIRECTORY.withDefault("src/test/heddle"),
            "The directory for regression schedules, which are replayed before each search.");

    public static final Setting<Boolean> KEEP = add("keep",
            new Role(SCENARIOS, PROCESS, FAILURES),
            FLAG,
            "Copy a failure into the regression directory.");

    public static final Setting<Boolean> REWRITE = add("rewrite",
            new Role(BOTH, PROCESS, FAILURES),
            FLAG,
            "Update the regression schedules for today's code. A schedule that fails will still fail.");

    public static final Setting<Path> SCHEDULE = add("schedule",
            new Role(BOTH, PROCESS, FAILURES),
            FILE,
            "Replay only this schedule in the test that it belongs to, instead of searching.");

    public static final Setting<Shard> SHARD = add("shard",
            new Role(BOTH, PROCESS, MACHINES),
            of("K/N", Shard::parse),
            "Run only the K-th of N shards: every N-th test class, or every N-th execution of a scenario.");

    public static final Setting<Path> ACCEPT = add("accept",
            new Role(BOTH, PROCESS, VERDICT),
            FILE,
            "The list of accepted failures, which do not fail a run. Default: accepted-failures.txt in the"
                    + " regression directory.");

    public static final Setting<Boolean> WRITE_ACCEPTED = add("writeAccepted",
            new Role(BOTH, PROCESS, VERDICT),
            FLAG,
            "Add this run's flaky tests and violations to the list of accepted failures.");

    public static final Setting<Boolean> FAIL_ON_WARNINGS = add("failOnWarnings",
            new Role(BOTH, SEARCH, VERDICT),
            FLAG,
            "Treat questions, and the violations that known defects of Akka excuse, as failures.");

    public static final Setting<Boolean> SPURIOUS_WAKEUPS = add("spuriousWakeups",
            new Role(EXISTING_TESTS, SEARCH, INJECTION),
            FLAG,
            "Let Object.wait, Condition.await and LockSupport.park wake up spuriously, as Java allows.",
            TEST_PLAN.bind(InterleavingPlan::withSpuriousWakeups));

    public static final Setting<Boolean> ACCEPT_UNSUPPORTED = add("acceptUnsupported",
            new Role(EXISTING_TESTS, PROCESS, VERDICT),
            FLAG,
            "Let the run pass even if Heddle cannot run some tests.");

    public static final Setting<Long> HANG_AFTER = add("hangAfter",
            new Role(BOTH, JVM, RUN),
            DURATION,
            "The CPU time after which a handler is considered hung. Default: 10s, and ten times that when"
                    + " replaying a violation. A main method gets six times as long.");

    public static final Setting<List<String>> ALLOW_NATIVE = add("allowNative",
            new Role(BOTH, JVM, SUBJECT),
            names("LIST", LIST),
            "The side-effect-free native libraries that may be loaded, as partial file names such as snappy,lz4.");

    public static final Setting<Boolean> REAL_THREADS = add("realThreads",
            new Role(BOTH, JVM, RUN),
            FLAG,
            "Let the operating system run each simulated thread, so that thread dumps and profilers show it. The"
                    + " executions are the same, but slower. A debugger implies this.");

    private Settings() {}

    private static <T> Setting<T> add(String name, Role role, ValueType<T> type, String help) {
        Setting<T> setting = new Setting<>(name, type, role, help);
        ALL.add(setting);
        return setting;
    }

    private static <T> Setting<T> add(
            String name, Role role, ValueType<T> type, String help, Consumer<Setting<T>> binding) {
        Setting<T> setting = add(name, role, type, help);
        binding.accept(setting);
        return setting;
    }

    /** Returns all settings, in table order. */
    public static List<Setting<?>> all() {
        return List.copyOf(ALL);
    }

    /** Returns the settings with one of these topics. */
    public static List<Setting<?>> about(Topic... topics) {
        return ALL.stream().filter(setting -> List.of(topics).contains(setting.topic())).toList();
    }

    /** Returns the settings that apply to the given kind of run, excluding JVM-wide settings. */
    public static List<Setting<?>> ofRun(Scope kind) {
        return ALL.stream().filter(setting -> setting.appliesTo(kind) && setting.topic() != JVM).toList();
    }

    /**
     * Returns the settings for the {@code fuzz} command and goal, excluding the schedule setting, which belongs to
     * {@code replay}.
     */
    public static List<Setting<?>> ofFuzz() {
        return ofRun(SCENARIOS).stream().filter(setting -> !setting.equals(SCHEDULE)).toList();
    }

    /** Returns the settings for a build's task that replays saved schedules. */
    public static List<Setting<?>> ofSchedules() {
        return List.of(REGRESSIONS, PROPERTIES, SKIP_PROPERTIES, WAIVE, REWRITE);
    }
}
