package dev.heddle.examples.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.explanationfiles.ExplanationFile;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.run.replay.Replayer;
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
import dev.heddle.invariants.linearizability.Linearizability;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.minimizer.Minimizer;
import dev.heddle.minimizer.MinimizerListener;
import dev.heddle.minimizer.MinimizerOptions;
import dev.heddle.minimizer.engine.EngineExperiment;
import dev.heddle.runner.ResolvedTarget;
import dev.heddle.system.Plugin;
import dev.heddle.system.ScenarioTargets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests for the claims in the README. Akka is woven at load time, as in a user's project. */
class BankTest {
    private static final int SEEDS = 5;
    private static final List<String> LOST_UPDATE = List.of("lost-update");
    private static final Path DIRECTORY = Path.of(System.getProperty("basedir", "."));
    private static final TargetClassPath CLASSES = TargetClassPath.open(classPath(), BankTest.class.getClassLoader());
    private static final TargetFactory TARGETS = targets();

    private static List<Path> classPath() {
        String maven = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        return Stream.concat(
                Stream.of(DIRECTORY.resolve("target/classes")),
                Stream.of(maven.split(File.pathSeparator)).map(Path::of)
                        .filter(p -> p.getFileName().toString().matches("(akka-|scala-|config-).*\\.jar")))
                .toList();
    }

    private static TargetFactory targets() {
        return new ScenarioTargets(CLASSES.load("dev.heddle.examples.bank.BankScenario"), "", Plugin.of(CLASSES),
                List.of());
    }

    @AfterAll
    static void close() {
        CLASSES.close();
    }

    private static Target target(int nodes, List<String> bugs) {
        return TARGETS.create(nodes, NetworkKind.FIFO, bugs, new TreeMap<>());
    }

    private static SearchResult fuzz(List<String> bugs, long seed, long executions) {
        Target sample = target(4, bugs);
        Header header = Header.of("dev.heddle.examples.bank.BankScenario", 4, seed).withBugs(bugs)
                .withTiming(Timing.SIMULATED);
        FuzzSettings settings =
                new FuzzSettings(sample.workload(), sample.clients(), -1, sample.faults(), Map.of());
        return new Search(() -> target(4, bugs), new SearchOptions(header, Set.of(Linearizability.ID),
                RunOptions.of(header), settings, executions,
                TimeBudget.UNLIMITED, 1, false))
                .run(() -> {});
    }

    @Test
    @Tag("long")
    void findsLostUpdateWithEverySeedAndMinimizesIt() {
        List<Schedule> finds = new ArrayList<>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            SearchResult result = fuzz(LOST_UPDATE, seed, 100);
            assertFalse(result.failures().isEmpty(), "not found with seed " + seed);
            Outcome outcome = result.failures().get(0).outcome();
            assertInstanceOf(Outcome.Violated.class, outcome, outcome.toString());
            finds.add(result.failures().get(0).schedule());
        }
        Schedule small = minimized(finds.get(0));
        assertTrue(small.events().size() <= 3, small.toString());
    }

    private static Schedule minimized(Schedule find) {
        return new Minimizer(
                () -> new EngineExperiment(nodes -> target(nodes, LOST_UPDATE), Set.of(Linearizability.ID),
                        RunOptions.on(NetworkKind.FIFO).withTiming(Timing.SIMULATED)),
                new MinimizerOptions(3, Set.of(), false, Long.MAX_VALUE), MinimizerListener.NONE)
                .run(find).execution().schedule();
    }

    @Test
    @Tag("long")
    void findsNoViolationIfAccountChecksVersions() {
        assertEquals(List.of(), fuzz(List.of(), 1, 300).failures());
    }

    @Test
    @Tag("slow")
    @Tag("long")
    void savedSchedulesReproduceAViolation() throws IOException, ScheduleException {
        try (Stream<Path> files = Files.list(DIRECTORY.resolve("schedules"))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".schedule")).sorted().toList()) {
                Schedule schedule = ScheduleFormat.read(file, Faults.VOCABULARY);
                Target target = target(schedule.header().nodes(), schedule.header().bugs());
                try (Replayer replayer = new Replayer(target, target.invariants(), schedule.header())) {
                    Outcome outcome = replayer.strict(schedule, (action, world) -> {}).outcome();
                    Outcome.Violated end = assertInstanceOf(Outcome.Violated.class, outcome, file + ": " + outcome);
                    ExplanationFile.check(file, ResolvedTarget.open(() -> TARGETS, schedule.header(), "")
                            .explanation(schedule, end.violation(), Map.of()).lines());
                }
            }
        }
    }
}
