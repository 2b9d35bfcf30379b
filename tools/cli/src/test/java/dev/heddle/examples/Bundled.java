package dev.heddle.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.targets.Catalog;
import dev.heddle.explanationfiles.ExplanationFile;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.Preferences;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Checks;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.Search;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.SearchResult;
import dev.heddle.harness.search.TimeBudget;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.loading.BundledJars;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.minimizer.Execution;
import dev.heddle.minimizer.Minimizer;
import dev.heddle.minimizer.MinimizerListener;
import dev.heddle.minimizer.MinimizerOptions;
import dev.heddle.minimizer.engine.EngineExperiment;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.TargetSource;
import dev.heddle.runner.embedded.Extensions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A bundled example that is fuzzed, minimized and replayed with the command line's default settings.
 *
 * @param faults the faults to inject, or null for the faults that the example claims to tolerate
 * @param watched the ids of the invariants to check; empty for all non-optional invariants
 */
public record Bundled(Header header, Set<FaultKind> faults, Set<String> watched) {
    private static final int NODES = 4;
    private static final int SEEDS = 3;
    /** Far below that of {@code heddle minimize}, but enough for these short schedules. */
    private static final int EFFORT = 3;
    private static final Catalog CATALOG = Catalog.ofDistribution();

    /** Returns an example with the given bugs and the options that they set. */
    public static Bundled of(String target, String... bugs) {
        Header header = factory(target).completed(Header.of(target, NODES, 0).withBugs(List.of(bugs)));
        return of(header.withTiming(factory(target).create(header).preferences().timing()));
    }

    /** Returns the example that a schedule header describes. */
    private static Bundled of(Header header) {
        return new Bundled(header, null, Set.of());
    }

    /** Returns a copy with the given target option. */
    Bundled with(String option, String value) {
        SortedMap<String, String> options = new TreeMap<>(header.targetOptions());
        options.put(option, value);
        return new Bundled(header.withTargetOptions(options), faults, watched);
    }

    /** Returns a copy that injects only the given faults. */
    public Bundled withFaults(FaultKind... kinds) {
        return new Bundled(header, Set.of(kinds), watched);
    }

    /** Returns a copy with the given timing model. */
    public Bundled in(Timing timing) {
        return new Bundled(header.withTiming(timing), faults, watched);
    }

    /** Returns a copy on an unordered network. */
    Bundled onUdp() {
        return new Bundled(header.withNetwork(NetworkKind.UDP), faults, watched);
    }

    /** Returns a copy that checks only the given invariants. */
    Bundled watchedBy(String... ids) {
        return new Bundled(header, faults, Set.of(ids));
    }

    /**
     * Asserts that each seed violates the invariant within the execution limit, that the failure replays, and that
     * there is no violation with the bug off.
     */
    public void breaks(String invariant, int seeds, long executions) {
        for (int seed = 1; seed <= seeds; seed++) {
            Schedule found = find(invariant, seed, executions);
            try (Replayer right = right().watchedBy().replayer()) {
                Outcome silent = right.lenient(found, StepListener.NONE).outcome();
                assertTrue(silent instanceof Outcome.Passed, "seed " + seed + " without its bug: " + silent);
            }
        }
    }

    /**
     * Returns the schedule with which the seed violates the invariant within the execution limit. Asserts that it
     * replays.
     */
    public Schedule find(String invariant, long seed, long executions) {
        SearchResult result = search(seed, executions);
        assertFalse(result.failures().isEmpty(), "seed " + seed + " finds nothing in " + executions + " executions");
        Schedule found = result.failures().get(0).schedule();
        Outcome outcome = result.failures().get(0).outcome();
        assertTrue(outcome instanceof Outcome.Violated v && v.violation().invariant().endsWith(invariant),
                "seed " + seed + ": " + outcome);
        try (Replayer replayer = replayer()) {
            assertEquals(outcome, replayer.strict(found, StepListener.NONE).outcome(), "seed " + seed);
        }
        return found;
    }

    private Bundled right() {
        return new Bundled(header.withBugs(List.of()), faults, watched);
    }

    /**
     * Asserts that every seed finds a violation within the execution limit, and that the shortest find minimizes to the
     * length given in the README.
     *
     * @param invariant a suffix of the violated invariant's id, because a stronger variant may fail first
     */
    void isFoundAndBecomes(String invariant, int deliveries, int externals, long executions) {
        Execution small = minimized(IntStream.rangeClosed(1, SEEDS).mapToObj(seed -> find(invariant, seed, executions))
                .min(Comparator.comparingInt(found -> found.events().size())).orElseThrow());
        assertTrue(small.violation().invariant().endsWith(invariant), small.violation().toString());
        assertTrue(small.schedule().deliveries() <= deliveries && small.schedule().externals() <= externals,
                ScheduleFormat.write(small.schedule(), List.of()));
    }

    /** Asserts that fuzzing finds no violation. */
    public void isSilent(long executions) {
        SearchResult result = search(1, executions);
        assertEquals(List.of(), result.failures());
        assertEquals(executions, result.tally().executions());
    }

    /** Asserts that the events can run in order and cause no violation. */
    void allows(String... lines) {
        Outcome outcome = replay(lines);
        assertTrue(outcome instanceof Outcome.Passed, outcome.toString());
    }

    /** Replays these events strictly. */
    public Outcome replay(String... lines) {
        Schedule schedule = new Schedule(header, Stream.of(lines).<Event>map(Faults.VOCABULARY::parse).toList());
        try (Replayer replayer = replayer()) {
            return replayer.strict(schedule, StepListener.NONE).outcome();
        }
    }

    /** Asserts that each saved schedule reproduces its violation and its explanation, and passes with its bug off. */
    static void keptSchedulesReplay(String directory) throws IOException, ScheduleException {
        List<Path> files;
        try (Stream<Path> all = Files.list(Path.of("../..", directory, "schedules"))) {
            files = all.filter(file -> file.toString().endsWith(".schedule")).sorted().toList();
        }
        assertFalse(files.isEmpty(), directory);
        for (Path file : files) {
            Schedule schedule = ScheduleFormat.read(file, Faults.VOCABULARY);
            Header header = schedule.header();
            try (Replayer replayer = of(header).replayer()) {
                Outcome outcome = replayer.strict(schedule, StepListener.NONE).outcome();
                assertTrue(outcome instanceof Outcome.Violated v
                        && v.violation().sameSignature(header.violation()), file + ": " + outcome);
                TargetFactory factory = factory(header.target());
                ExplanationFile.check(file, ResolvedTarget.open(() -> factory, header, "")
                        .explanation(schedule, ((Outcome.Violated) outcome).violation(), Map.of()).lines());
            }
            if (header.bugs().isEmpty()) {
                continue;
            }
            try (Replayer right = of(header.withBugs(List.of())).replayer()) {
                Outcome outcome = right.lenient(schedule, StepListener.NONE).outcome();
                assertTrue(outcome instanceof Outcome.Passed, file + " without its bug: " + outcome);
            }
        }
    }

    private Replayer replayer() {
        Target target = target(header.nodes());
        return new Replayer(target, target.invariants(List.copyOf(ids(target))), header);
    }

    /** Runs executions until the first failure. */
    public SearchResult search(long seed, long executions) {
        Target target = target(header.nodes());
        Preferences wants = target.preferences();
        Header h = header;
        Header own = new Header(
                h.target(), h.nodes(), h.network(), seed, h.bugs(), h.targetOptions(), h.timing(), h.real(),
                Checks.DEFAULT, "", List.of());
        FuzzSettings settings = new FuzzSettings(
                target.workload(), target.clients(), wants.commands(), faults(target),
                weights(target));
        return new Search(() -> target(h.nodes()), new SearchOptions(
                own, ids(target), options(own), settings, executions,
                TimeBudget.UNLIMITED, 1, false))
                .run(() -> {});
    }

    private Execution minimized(Schedule found) {
        Target target = target(header.nodes());
        return new Minimizer(
                () -> new EngineExperiment(this::target, ids(target), options(found.header())),
                new MinimizerOptions(EFFORT, Faults.moves(faults(target), weights(target)), false, Long.MAX_VALUE),
                MinimizerListener.NONE)
                .run(found).execution();
    }

    private Set<FaultKind> faults(Target target) {
        return faults == null ? target.faults() : faults;
    }

    private static RunOptions options(Header header) {
        return RunOptions.on(header.network()).withTiming(header.timing());
    }

    private Target target(int nodes) {
        return factory(header.target()).create(header.withNodes(nodes));
    }

    /** Returns the factory of a bundled target or a test scenario. */
    public static TargetFactory factory(String target) {
        if (CATALOG.names().contains(target)) {
            try (TargetSource source = CATALOG.open(target, List.of())) {
                return source.factory();
            }
        }
        return ScenarioSource.factory(TestScenarios.CLASSES, target, Extensions.ALL);
    }

    private Set<String> ids(Target target) {
        return !watched.isEmpty()
                ? watched
                : target.invariants().stream().map(Invariant::id).collect(Collectors.toSet());
    }

    /** The scenarios of this module's tests. They are loaded on first use, and all tests share them. */
    private static final class TestScenarios {
        private static final TargetClassPath CLASSES = TargetClassPath.open(
                Stream.concat(Stream.of(Path.of("target/test-classes")), BundledJars.unpack("examples").stream())
                        .toList(),
                Bundled.class.getClassLoader());
    }

    private Map<String, Double> weights(Target target) {
        return faults == null ? target.preferences().weights() : Map.of();
    }
}
