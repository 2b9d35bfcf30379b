package dev.heddle.examples.bugs;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.ScheduleException;
import dev.heddle.harness.schedule.ScheduleFormat;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.strategy.NumberedExecution;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.embedded.Extensions;
import dev.heddle.system.Plugin;
import dev.heddle.system.ScenarioTargets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A check that each known Akka bug is found in an affected version and not in a fixed one. */
public final class KnownBugs {
    private static final long SEED = 1;
    private static final int EXECUTIONS = 500;
    private static final String PACKAGE = KnownBugs.class.getPackageName() + ".";

    private final Path build;
    private final Map<String, TargetClassPath> versions = new HashMap<>();

    /** The outcome of a search, with the number of executions that did not show the bug. */
    record Result(Outcome outcome, int passed) {
        boolean isFound() {
            return outcome instanceof Outcome.Violated;
        }

        boolean isSilent() {
            return outcome instanceof Outcome.Passed;
        }

        @Override
        public String toString() {
            return isFound() ? "found in execution " + passed
                    : isSilent() ? "not found in " + passed + " executions" : "stopped by " + outcome;
        }
    }

    /** @param build the directory with the classes of this module and a directory of jars for each version of Akka */
    KnownBugs(Path build) {
        this.build = build;
    }

    /** Prints a table of all known bugs. Exits with 1 if a bug is missed, or is found in an unaffected version. */
    public static void main(String[] arguments) throws IOException {
        KnownBugs search = new KnownBugs(Path.of(arguments[0]));
        boolean allRight = true;
        System.out.printf(
                "%-13s %-20s %-42s %s%n", "report", "scenario", "affected version", "version without the bug");
        List<KnownBug> all = Stream.of(KnownBug.OF_ACTORS, KnownBug.OF_CLUSTERS).flatMap(List::stream).toList();
        for (KnownBug bug : all) {
            Result affected = search.inAffected(bug);
            Result unaffected = search.inUnaffected(bug);
            allRight &= affected.isFound() && (bug.unaffected() == null || unaffected.isSilent());
            System.out.printf("%-13s %-20s %-42s %s%n", bug.report(), bug.scenario(),
                    bug.affected() + ": " + affected,
                    bug.unaffected() == null ? "none" : bug.unaffected() + ": " + unaffected);
        }
        System.exit(allRight ? 0 : 1);
    }

    Result inAffected(KnownBug bug) throws IOException {
        return search(bug.scenario(), bug.affected(), Map.of());
    }

    /** Returns null if all versions are affected. */
    Result inUnaffected(KnownBug bug) throws IOException {
        return bug.unaffected() == null ? null : search(bug.scenario(), bug.unaffected(), bug.remedy());
    }

    /** Runs executions until one violates a property for a reason other than an unrelated known defect. */
    private Result search(String scenario, String version, Map<String, String> options) throws IOException {
        Target target = targets(scenario, version).create(1, NetworkKind.FIFO, List.of(), new TreeMap<>(options));
        FuzzSettings settings = new FuzzSettings(
                target.workload(), target.clients(), -1, target.faults(), target.preferences().weights());
        RunOptions run = RunOptions.on(NetworkKind.FIFO).withTiming(target.preferences().timing())
                .withLimits(target.preferences().limits());
        boolean byException = KnownBug.SHOWN_BY_EXCEPTION.contains(scenario);
        List<Invariant> invariants = target.invariants().stream()
                .filter(invariant -> byException || !invariant.id().equals("no-uncaught-exception")).toList();
        try (Coordinator coordinator = new Coordinator(target, invariants, run)) {
            for (int i = 0; i < EXECUTIONS; i++) {
                NumberedExecution execution = new NumberedExecution(SEED, i);
                Outcome outcome = execution.run(coordinator, settings, StepListener.NONE);
                if (!(outcome instanceof Outcome.Passed) && !followsOtherDefect(outcome, scenario)) {
                    return new Result(outcome, i);
                }
            }
        }
        return new Result(new Outcome.Passed(), EXECUTIONS);
    }

    private static boolean followsOtherDefect(Outcome outcome, String scenario) {
        return outcome.defect().filter(defect -> !defect.id().equals(KnownBug.RECOGNIZED_AS.get(scenario))).isPresent();
    }

    /** Replays the saved schedule of a cluster scenario against the given Akka version. */
    Outcome replay(String scenario, String version) throws IOException, ScheduleException {
        return replay(scenario, version, ScheduleFormat.read(scheduleOf(scenario), Faults.VOCABULARY));
    }

    Outcome replay(String scenario, String version, Schedule schedule) throws IOException {
        Target target = targets(scenario, version).create(schedule.header());
        try (Replayer replayer = new Replayer(target, target.invariants(), schedule.header())) {
            return replayer.strict(schedule, StepListener.NONE).outcome();
        }
    }

    Path scheduleOf(String scenario) {
        return build.resolveSibling("schedules").resolve(scenario + ".schedule");
    }

    TargetFactory targets(String scenario, String version) throws IOException {
        TargetClassPath targetPath = versions.get(version);
        if (targetPath == null) {
            targetPath = TargetClassPath.open(classPath(version), KnownBugs.class.getClassLoader());
            versions.put(version, targetPath);
        }
        return new ScenarioTargets(targetPath.load(PACKAGE + scenario), "", Plugin.of(targetPath), Extensions.ALL);
    }

    private List<Path> classPath(String version) throws IOException {
        if (version.startsWith("alpakka")) {
            try (Stream<Path> connector = Files.list(build.resolve(version))) {
                Path brokers = build.resolve("../../../extensions/services/kafka/target/classes").normalize();
                return Stream.of(classPath(KnownBug.NEW).stream(), connector.sorted(), Stream.of(brokers))
                        .flatMap(entries -> entries)
                        .toList();
            }
        }
        try (Stream<Path> akka = Files.list(build.resolve("akka-" + version));
                Stream<Path> others = Files.list(build.resolve("lib"))) {
            return Stream.of(Stream.of(build.resolve("classes")), akka.sorted(), others.sorted())
                    .flatMap(entries -> entries)
                    .toList();
        }
    }
}
