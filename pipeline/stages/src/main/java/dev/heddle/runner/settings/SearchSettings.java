package dev.heddle.runner.settings;

import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.MoveNames;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Checks;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.TimeBudget;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.SweepLimits;
import dev.heddle.harness.support.secret.SecretOptions;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.minimizer.MinimizerOptions;
import dev.heddle.minimizer.engine.FreshExecutions;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.minimize.Minimization;
import dev.heddle.runner.obligation.ObligationType;
import dev.heddle.runner.obligation.ScenarioFacts;
import dev.heddle.runner.obligation.Waivers;
import dev.heddle.runner.pipeline.FuzzRun;
import dev.heddle.runner.save.AcceptedFailures;
import dev.heddle.runner.search.Distribution;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Converts a scenario's settings into a header and search options, for all entry points. */
public record SearchSettings(SettingValues values) {
    /** Leaves time to explain a failure within the ten minutes of a default run. */
    private static final long DEFAULT_MINIMIZE_NANOS = TimeUnit.MINUTES.toNanos(3);

    private static final int FRESH_SEED_BOUND = 1_000_000_000;
    private static final String NO_BUG = "none";
    private static final long EXECUTIONS_IN_BUILD = 1_000;

    /** Returns the settings of a search in a build, which has a fixed seed by default. */
    public static SearchSettings inBuild(SettingValues values) {
        return new SearchSettings(values.with(Settings.SEED, values.seed()));
    }

    /** Returns the execution limit, or {@link Long#MAX_VALUE}. The default applies only in a build. */
    public long executions() {
        return values.withDefaultLimit(Settings.EXECUTIONS, EXECUTIONS_IN_BUILD).limit(Settings.EXECUTIONS);
    }

    /**
     * Returns the settings of a search that a person has started. By default, its seed is new, and only time limits it.
     *
     * @throws UsageException for a shard without a seed
     */
    public static SettingValues interactive(SettingValues values, long freshSeed) {
        if (values.has(Settings.SHARD)) {
            requireSeed(values, values.spelling(Settings.SHARD));
        }
        // An explicit "no limit" keeps the default of a build from applying.
        return values.with(Settings.SEED, values.find(Settings.SEED).orElse(freshSeed))
                .withDefaultLimit(Settings.EXECUTIONS, Long.MAX_VALUE);
    }

    /** Rejects an option that divides a search among processes, unless the user has chosen the seed. */
    public static void requireSeed(SettingValues values, String option) {
        if (!values.has(Settings.SEED)) {
            throw new UsageException(
                    option + " requires --seed, so that all processes run the same search; add --seed N");
        }
    }

    /** Returns a random seed that is short enough to type. */
    public static long freshSeed() {
        return new Random().nextInt(FRESH_SEED_BOUND);
    }

    /** Returns the name of the search as a test case, before it is known how many executions will finish. */
    public String caseName() {
        return "fuzz seed " + values.seed() + (values.has(Settings.SHARD) ? ", shard " + values.shard() : "");
    }

    /** Returns the name of the search as a test case, once the given number of executions have finished. */
    public String caseName(long finished) {
        return caseName() + ", " + Quantity.of(finished, "execution");
    }

    /** Returns a note if a time limit has ended a search before its number of executions. */
    public Optional<String> cutShort(Tally tally) {
        long planned = executions() / values.shard().of();
        if (executions() == Long.MAX_VALUE || tally.executions() >= planned || tally.nanos() < time().minNanos()) {
            return Optional.empty();
        }
        String remedy = values.has(Settings.TIME) ? "remove the time limit" : "set executions";
        return Optional.of("the time ran out after " + Quantity.of(tally.executions()) + " of "
                + Quantity.of(planned, "execution") + "; " + remedy + ", so that the result does not depend on the"
                + " speed of this machine");
    }

    /**
     * Returns the header used to open a target for new executions; see {@link #complete}.
     *
     * @param more target options beyond those in the settings
     */
    public Header header(String target, long seed, Map<String, String> more) {
        Header header = Header.of(target, values.get(Settings.NODES), seed).withBugs(bugs())
                .withTargetOptions(targetOptions(target, more)).withTiming(timing(Timing.ASYNCHRONOUS));
        return Settings.HEADER.apply(values, withChecks(header));
    }

    /** Returns a header with the given properties, if any. A selected property is checked even if it was skipped. */
    public Header withChecks(Header header) {
        Checks recorded = header.checks();
        List<String> selected = values.get(Settings.PROPERTIES);
        Stream<String> stillSkipped = recorded.skipped().stream().filter(id -> !selected.contains(id));
        return header.withChecks(new Checks(selected.isEmpty() ? recorded.invariants() : selected,
                Stream.concat(stillSkipped, values.get(Settings.SKIP_PROPERTIES).stream()).distinct().toList(),
                recorded.goesPast()));
    }

    /** Returns the seeded bugs, excluding 'none'. */
    public List<String> bugs() {
        List<String> given = values.get(Settings.BUGS);
        if (given.contains(NO_BUG) && given.size() > 1) {
            String name = values.spelling(Settings.BUGS);
            throw new UsageException(name + " none cannot be combined with another " + name);
        }
        return given.stream().filter(id -> !id.equals(NO_BUG)).distinct().toList();
    }

    private SortedMap<String, String> targetOptions(String target, Map<String, String> more) {
        SortedMap<String, String> options = new TreeMap<>(more);
        for (String given : values.get(Settings.TARGET_OPTIONS)) {
            String name = values.spelling(Settings.TARGET_OPTIONS);
            String masked = SecretOptions.GIVEN.maskAndKeep(target, given);
            String[] keyAndValue = masked.split("=", 2);
            String key = keyAndValue[0];
            if (key.isEmpty() || given.chars().anyMatch(Character::isWhitespace)) {
                throw new UsageException(name + " '" + masked + "' must be K or K=V, without spaces");
            }
            if (options.containsKey(key)) {
                throw new UsageException(name + " '" + key + "' is specified twice; remove one");
            }
            options.put(key, keyAndValue.length == 2 ? keyAndValue[1] : "");
        }
        return options;
    }

    /** Returns the given timing, or else the preferred one. A latency implies simulated time. */
    private Timing timing(Timing preferred) {
        Timing.Model model = values.find(Settings.TIMING).orElse(Timing.Model.SIMULATED);
        if (values.has(Settings.LATENCY) && model != Timing.Model.SIMULATED) {
            throw new UsageException("the latency '" + values.text(Settings.LATENCY)
                    + "' has no effect with the timing '" + model.id() + "'; remove one");
        }
        boolean given = values.has(Settings.TIMING) || values.has(Settings.LATENCY);
        Timing timing = given ? new Timing(model, values.get(Settings.LATENCY)) : preferred;
        return timing.withBeginsAt(values.find(Settings.BEGINS_AT).orElse(null));
    }

    /**
     * Configures a newly opened target with the options that its seeded bugs need and, unless overridden, its preferred
     * timing.
     *
     * @throws UsageException if the target ignores the given number of nodes
     */
    public ResolvedTarget complete(ResolvedTarget opened) {
        ResolvedTarget resolved = opened.withOptionsOfBugs();
        if (values.has(Settings.NODES)) {
            resolved.checkNodes(values.spelling(Settings.NODES), values.get(Settings.NODES));
        }
        return resolved.withTiming(timing(resolved.target().preferences().timing()));
    }

    /** Returns the search plan. The distribution applies unless the settings select a shard. */
    public FuzzRun.Plan plan(ResolvedTarget resolved, Distribution distribution) {
        SearchOptions search = search(resolved);
        Minimization.Terms minimizing = values.get(Settings.NO_MINIMIZE) ? null : minimizing(search);
        Distribution divided = values.find(Settings.SHARD).map(Distribution::of).orElse(distribution);
        AcceptedFailures accepted = values.accepted();
        ScenarioFacts facts = ScenarioFacts.of(resolved.target(), search, waivers(resolved.target()));
        return new FuzzRun.Plan(search, minimizing, divided, accepted, values.get(Settings.FAIL_ON_WARNINGS), facts);
    }

    private Minimization.Terms minimizing(SearchOptions search) {
        FuzzSettings events = search.settings();
        MinimizerOptions options = new MinimizerOptions(MinimizerOptions.DEFAULT.effort(),
                Faults.moves(events.faults(), events.weights()), true, minimizeNanos());
        return new Minimization.Terms(FreshExecutions.of(events, search.run().limits()), options);
    }

    /** Returns the waivers. A user who limits the executions or the trials has chosen how far the sweep gets. */
    private Waivers waivers(Target target) {
        Waivers named = values.waivers(target.declarations());
        boolean limitsSweep = limitsExecutions() || values.has(Settings.TRIALS);
        List<String> ofTrials =
                List.of(ObligationType.COMPARED.id(), ObligationType.SWEPT.id(), ObligationType.UNDER_LOAD.id());
        return limitsSweep ? named.plus(ofTrials) : named;
    }

    /** Returns the options for generating and checking a target's executions. */
    public SearchOptions search(ResolvedTarget resolved) {
        Header header = resolved.header();
        return new SearchOptions(header, Set.copyOf(resolved.invariants()),
                RunOptions.of(header).withLimits(limits(resolved.target(), header.timing())),
                events(resolved.target(), header),
                executions(), time(), values.jobs(),
                values.get(Settings.KEEP_GOING));
    }

    TimeBudget time() {
        return hasOwnBudget() ? TimeBudget.of(values.limit(Settings.TIME)) : TimeBudget.DEFAULT;
    }

    long minimizeNanos() {
        return values.find(Settings.MINIMIZE_TIME).orElse(hasOwnBudget() ? Long.MAX_VALUE : DEFAULT_MINIMIZE_NANOS);
    }

    private boolean hasOwnBudget() {
        return limitsExecutions() || values.has(Settings.TIME);
    }

    /** Returns true if the user has chosen a number of executions. */
    private boolean limitsExecutions() {
        return values.limit(Settings.EXECUTIONS) != Long.MAX_VALUE;
    }

    private Limits limits(Target target, Timing timing) {
        Limits limits = Choices.limits(values, target, timing);
        if (values.find(Settings.ROUNDS).orElse(1) > 1 && !timing.simulated()) {
            throw new UsageException(values.spelling(Settings.ROUNDS)
                    + " requires simulated time; remove it, or use the timing 'simulated'");
        }
        return Settings.LIMITS.apply(values, limits);
    }

    private FuzzSettings events(Target target, Header header) {
        Set<FaultKind> faults = Choices.faults(values.get(Settings.FAULTS), target, header.network());
        Map<String, Double> weights = new TreeMap<>(target.preferences().weights());
        values.get(Settings.WEIGHTS).forEach((move, weight) -> {
            if (weight > 0) {
                requireFaultOn(move, faults, header.network());
            }
            if (header.timing().simulated() && MoveNames.isOrder(move)) {
                throw new UsageException(noEffect(move) + " in simulated time, where events are ordered by their due"
                        + " times; remove it, or use the timing 'asynchronous'");
            }
            weights.put(move, weight);
        });
        return Settings.EVENTS.apply(values, new FuzzSettings(
                target.workload(), target.clients(), target.preferences().commands(), faults, weights,
                values.find(Settings.ROLLOUT_GAP).map(Duration::ofNanos).orElse(FuzzSettings.ROLLOUT_GAP),
                sweep(target, header)));
    }

    private SweepLimits sweep(Target target, Header header) {
        int commands = values.find(Settings.COMMANDS).orElse(target.maxCommands());
        // Such a system has hundreds of calls, and each trial needs a start of all its nodes.
        boolean isLarge = target.workload().drivesLibrary() && target.replicas().size() > 1;
        return values.find(Settings.TRIALS).or(() -> isLarge ? Optional.of(0) : Optional.empty())
                .map(trials -> SweepLimits.ofTrials(trials, commands))
                .orElseGet(() -> SweepLimits.defaultFor(limits(target, header.timing()), commands));
    }

    /** Rejects a weight for a disabled fault. */
    private void requireFaultOn(String move, Set<FaultKind> faults, NetworkKind network) {
        Optional<FaultKind> fault = Faults.ofMove(move);
        if (fault.isEmpty() || faults.contains(fault.get())) {
            return;
        }
        String problem = noEffect(move) + ": the fault '" + fault.get().id() + "' ";
        if (!fault.get().existsOn(network)) {
            throw new UsageException(problem + "is not available on a " + network.id() + " network; remove it");
        }
        Set<FaultKind> wanted = new LinkedHashSet<>(faults);
        wanted.add(fault.get());
        throw new UsageException(problem + "is disabled; enable it with " + Settings.FAULTS.option() + " "
                + String.join(",", Faults.ids(wanted)));
    }

    private String noEffect(String move) {
        return values.spelling(Settings.WEIGHTS) + " '" + move + "' has no effect";
    }
}
