package dev.heddle.akka;

import dev.heddle.harness.inject.command.Command;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.run.Coordinator;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.event.Arrive;
import dev.heddle.harness.schedule.event.Deliver;
import dev.heddle.harness.schedule.event.Fire;
import dev.heddle.harness.schedule.event.Run;
import dev.heddle.harness.world.delivery.Response;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.embedded.Extensions;
import dev.heddle.system.Plugin;
import dev.heddle.system.ScenarioTargets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs the scenarios of the tests, woven by a class loader that all tests share. */
final class Rig implements AutoCloseable {
    private static final Path BUILD = Path.of(System.getProperty("basedir", "."), "target");
    private static final TargetClassPath TARGET_PATH = TargetClassPath.open(newestAkka(), Rig.class.getClassLoader());

    private final Coordinator coordinator;
    private final List<String> failures = new ArrayList<>();
    private Outcome outcome;

    private Rig(Coordinator coordinator) {
        this.coordinator = coordinator;
    }

    /** Creates a rig for a scenario case, with two nodes on a FIFO network. */
    static Rig of(String scenario, String caseName) {
        return of(scenario, caseName, RunOptions.on(NetworkKind.FIFO));
    }

    static Rig of(String scenario, String caseName, RunOptions options) {
        return of(target(scenario, 2, options.network(), Map.of("case", caseName)), options);
    }

    /** Creates a rig that loads the scenario from the given classpath. */
    static Rig of(TargetClassPath opened, String scenario, String caseName) {
        RunOptions options = RunOptions.on(NetworkKind.FIFO);
        return of(target(opened, scenario, 2, options.network(), Map.of("case", caseName)), options);
    }

    private static Rig of(Target target, RunOptions options) {
        return new Rig(new Coordinator(target, List.of(), options));
    }

    static Target target(String scenario, int nodes, NetworkKind network, Map<String, String> options) {
        return target(TARGET_PATH, scenario, nodes, network, options);
    }

    static Target target(
            TargetClassPath opened, String scenario, int nodes, NetworkKind network, Map<String, String> options) {
        return new ScenarioTargets(opened.load("dev.heddle.scenarios." + scenario), "", Plugin.of(opened),
                Extensions.ALL)
                .create(nodes, network, List.of(), new TreeMap<>(options));
    }

    private static List<Path> newestAkka() {
        return classPath("(akka-actor|scala-|config-).*");
    }

    /** Returns the test classes and the matching jars on this test's classpath. */
    static List<Path> classPath(String jars) {
        String maven = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        return Stream.concat(Stream.of(BUILD.resolve("test-classes")),
                Stream.of(maven.split(File.pathSeparator)).map(Path::of)
                        .filter(p -> p.getFileName().toString().matches(jars)))
                .toList();
    }

    /** Returns a classpath with the oldest supported Akka, on Scala 2.12 and without typed actors. */
    static TargetClassPath oldestAkka() throws IOException {
        try (Stream<Path> jars = Files.list(BUILD.resolve("oldest"))) {
            return TargetClassPath.open(Stream.concat(Stream.of(BUILD.resolve("test-classes")), jars.sorted()).toList(),
                    Rig.class.getClassLoader());
        }
    }

    /** Returns {@link #classPath}, followed by the jars that the build has copied to a directory. */
    static TargetClassPath withJarsIn(String directory, String jars) throws IOException {
        try (Stream<Path> copied = Files.list(BUILD.resolve(directory))) {
            return TargetClassPath.open(Stream.concat(classPath(jars).stream(), copied.sorted()).toList(),
                    Rig.class.getClassLoader());
        }
    }

    /** Runs one scripted execution. */
    Rig run(Script script) {
        run(script.seed(), script);
        return this;
    }

    Outcome run(long seed, Strategy strategy) {
        failures.clear();
        outcome = coordinator.run(seed, strategy, (action, world) -> {
            if (world.cluster().failure() != null) {
                failures.add(world.cluster().failure().actor() + ": " + world.cluster().failure().cause());
            }
        });
        return outcome;
    }

    Outcome outcome() {
        return outcome;
    }

    Coordinator coordinator() {
        return coordinator;
    }

    /** Returns the events without those that only move Akka on: starts, stops and the like, and arrivals. */
    List<String> events() {
        return allEvents().stream()
                .filter(line -> !line.matches("run \\S+ (start|stop|restart|supervis\\w+|\\S*watch)|arrive .*")
                        && !line.contains("/system/"))
                .toList();
    }

    /** Returns one line per executed event. */
    List<String> allEvents() {
        List<String> lines = new ArrayList<>();
        for (Event event : coordinator.events()) {
            if (event instanceof Deliver d) {
                lines.add(d.message().from() + " -> " + d.message().to() + ": " + d.message().text());
            } else if (event instanceof Fire f) {
                lines.add("fire " + f.owner() + " " + f.timer());
            } else if (event instanceof Run r) {
                lines.add("run " + r.owner() + " " + r.task());
            } else if (event instanceof Arrive arrive) {
                lines.add(arrive.line());
            } else if (!(event instanceof Boot) && !(event instanceof Command)) {
                lines.add(event.toString());
            }
        }
        return lines;
    }

    /** Returns the responses sent to clients. */
    List<String> responses() {
        return coordinator.world().history().responses().stream().map(Response::text).toList();
    }

    /** Returns the uncaught exceptions, each with its actor. */
    List<String> failures() {
        return failures;
    }

    /** Returns the target's uncontrolled behavior, or null. */
    String uncontrolled() {
        return outcome instanceof Outcome.Unsupported rejected ? rejected.uncontrolled().what() : null;
    }

    @Override
    public void close() {
        coordinator.close();
    }
}
