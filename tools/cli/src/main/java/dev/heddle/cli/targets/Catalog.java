package dev.heddle.cli.targets;

import dev.heddle.harness.run.TargetFactory;
import dev.heddle.loading.BundledJars;
import dev.heddle.loading.LoadingException;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.runner.Nearest;
import dev.heddle.runner.RunExtension;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.TargetSource;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.embedded.Extensions;
import dev.heddle.runner.suite.TestSource;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds targets by name: the bundled ones, and the user's scenario classes. */
public final class Catalog {
    /** An empty cluster, which runs with the user's own configuration and libraries. */
    private static final String CLUSTER = "cluster";
    private static final String EMPTY_CLUSTER = "dev.heddle.api.%s.EmptyCluster";

    /**
     * The classes of the bundled targets that have been used, by directory name. All targets and workers in
     * this process share these classes.
     */
    private static final Map<String, TargetClassPath> OPENED = new HashMap<>();

    private final Map<String, Supplier<TargetFactory>> bundled;
    /** The class loaders of closed targets, by classpath. They are reused when replaying several schedules. */
    private final Map<List<Path>, Queue<TargetClassPath>> spare = new ConcurrentHashMap<>();

    private record BundledSource(TargetFactory factory) implements TargetSource {
        @Override
        public List<RunExtension> extensions() {
            return Extensions.ALL;
        }
    }

    public Catalog(Map<String, Supplier<TargetFactory>> bundled) {
        this.bundled = new LinkedHashMap<>(bundled);
    }

    /** Returns the targets bundled in {@code heddle.jar}. The command line that the Maven plugin runs has none. */
    public static Catalog ofDistribution() {
        Map<String, Supplier<TargetFactory>> targets = new LinkedHashMap<>();
        if (BundledJars.exist()) {
            targets.put("raft", () -> example("raft.RaftScenario"));
            targets.put("dining-philosophers", () -> example("philosophers.PhilosophersScenario"));
            targets.put("failure-detector", () -> example("detector.DetectorScenario"));
            targets.put("failure-models", () -> example("register.RegisterScenario"));
            targets.put("pingpong", () -> example("pingpong.PingPongScenario"));
            targets.put("failover", () -> example("failover.FailoverScenario"));
            targets.put("two-phase-commit", () -> example("commit.CommitScenario"));
            targets.put("reliable-broadcast", () -> example("broadcast.BroadcastScenario"));
        }
        return new Catalog(targets);
    }

    /** Returns the names of the bundled targets. */
    public List<String> names() {
        return Stream.concat(bundled.keySet().stream(), Stream.of(CLUSTER)).toList();
    }

    /** Returns the seeded bugs of all bundled targets. This loads them, which takes a few seconds. */
    public List<String> bugs() {
        return bundled.values().stream().flatMap(target -> target.get().bugs().stream()).map(bug -> bug.id())
                .distinct().toList();
    }

    /**
     * Finds a target.
     *
     * @param name a bundled name, or the name of a scenario class on the classpath
     * @param classPath the user's jars and directories; must be empty for a bundled target except {@code cluster},
     *     which runs with the Akka or Pekko that it finds there
     */
    public TargetSource open(String name, List<Path> classPath) {
        if (name.equals(CLUSTER) && classPath.isEmpty()) {
            return new BundledSource(bundled(CLUSTER, EMPTY_CLUSTER.formatted("akka")));
        } else if (name.equals(CLUSTER)) {
            return scenario(EMPTY_CLUSTER.formatted(TargetClassPath.hasPekko(classPath) ? "pekko" : "akka"), classPath);
        }
        if (bundled.containsKey(name)) {
            if (!classPath.isEmpty()) {
                throw new UsageException("the target '" + name + "' is bundled, so --classpath has no effect:"
                        + " remove it, or specify your own scenario class");
            }
            return new BundledSource(bundled.get(name).get());
        }
        if (name.endsWith(".java") || name.endsWith(".scala")) {
            throw new UsageException("'" + name + "' is a source file, which only 'fuzz' compiles, and only from a"
                    + " project's src/heddle: compile it, and specify its class name and --classpath JARS");
        }
        if (!classPath.isEmpty()) {
            return TestSource.names(name) ? new TestSource(name, classPath) : scenario(name, classPath);
        }
        if (name.contains(".")) {
            throw new UsageException("the target '" + name + "' is a class name: specify its location with"
                    + " --classpath JARS (bundled targets are " + String.join(", ", names()) + ")");
        }
        throw new UsageException(Nearest.unknown("target", name, names())
                + "; for your own scenario, specify its class name and --classpath JARS");
    }

    private TargetSource scenario(String name, List<Path> classPath) {
        return new ScenarioSource(
                name, classPath, Extensions.ALL,
                spare.computeIfAbsent(classPath, unknown -> new ConcurrentLinkedQueue<>()));
    }

    private static TargetFactory example(String scenario) {
        return bundled("examples", "dev.heddle.examples." + scenario);
    }

    private static synchronized TargetFactory bundled(String directory, String scenario) {
        try {
            return ScenarioSource.factory(OPENED.computeIfAbsent(directory, unopened -> TargetClassPath.open(
                    BundledJars.unpack(directory, BundledJars.AKKA), Catalog.class.getClassLoader())), scenario,
                    Extensions.ALL);
        } catch (LoadingException e) {
            throw new UsageException(e);
        }
    }
}
