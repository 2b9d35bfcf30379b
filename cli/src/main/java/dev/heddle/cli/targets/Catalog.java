package dev.heddle.cli.targets;

import dev.heddle.harness.run.TargetFactory;
import dev.heddle.loading.BundledJars;
import dev.heddle.loading.LoadingException;
import dev.heddle.runner.Nearest;
import dev.heddle.runner.ScenarioSource;
import dev.heddle.runner.TargetSource;
import dev.heddle.runner.UsageException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds targets by name: the bundled ones, and scenario classes of the user. */
public final class Catalog {
    /** An empty cluster, which runs with the user's own configuration and libraries. */
    private static final String CLUSTER = "cluster";

    private final Map<String, Supplier<TargetFactory>> bundled;

    public Catalog(Map<String, Supplier<TargetFactory>> bundled) {
        this.bundled = new LinkedHashMap<>(bundled);
    }

    /** Returns the targets bundled in {@code heddle.jar}. */
    public static Catalog ofDistribution() {
        Map<String, Supplier<TargetFactory>> targets = new LinkedHashMap<>();
        targets.put("raft", () -> fromApplication("dev.heddle.examples.raft.RaftScenario"));
        targets.put("dining-philosophers",
                () -> fromApplication("dev.heddle.examples.philosophers.PhilosophersScenario"));
        targets.put("failure-detector", () -> fromApplication("dev.heddle.examples.detector.DetectorScenario"));
        targets.put("failure-models", () -> fromApplication("dev.heddle.examples.register.RegisterScenario"));
        targets.put("pingpong", () -> fromApplication("dev.heddle.examples.pingpong.PingPongScenario"));
        targets.put("failover", () -> fromApplication("dev.heddle.examples.failover.FailoverScenario"));
        targets.put("two-phase-commit", () -> fromApplication("dev.heddle.examples.commit.CommitScenario"));
        targets.put("reliable-broadcast", () -> fromApplication("dev.heddle.examples.broadcast.BroadcastScenario"));
        return new Catalog(targets);
    }

    /** Returns the names of the bundled targets. */
    public List<String> names() {
        return Stream.concat(bundled.keySet().stream(), Stream.of(CLUSTER)).toList();
    }

    /**
     * Finds a target.
     *
     * @param name a bundled name, or the name of a scenario class on the class path
     * @param classPath the user's jars and folders; must be empty for a bundled target except {@code cluster}, which
     *     runs with the Akka or Pekko that it finds there
     */
    public TargetSource open(String name, List<Path> classPath) {
        if (name.equals(CLUSTER)) {
            return new ScenarioSource("dev.heddle.api.EmptyCluster",
                    classPath.isEmpty() ? bundledCluster() : classPath);
        }
        if (bundled.containsKey(name)) {
            if (!classPath.isEmpty()) {
                throw new UsageException("the target '" + name + "' is bundled, so that --classpath has no effect:"
                        + " remove it, or name a scenario class of your own");
            }
            TargetFactory factory = bundled.get(name).get();
            return () -> factory;
        }
        if (!classPath.isEmpty()) {
            return new ScenarioSource(name, classPath);
        }
        if (name.contains(".")) {
            throw new UsageException("the target '" + name + "' is a class name: say where it is with"
                    + " --classpath JARS (bundled targets are " + String.join(", ", names()) + ")");
        }
        throw new UsageException(Nearest.unknown("target", name, names())
                + "; for your own scenario, give its class name and --classpath JARS");
    }

    /** Returns a factory for a scenario class on Heddle's class path. */
    public static TargetFactory scenario(Class<?> type) {
        return fromApplication(type.getName());
    }

    private static TargetFactory fromApplication(String scenario) {
        try {
            return ScenarioSource.factory(Class.forName(ScenarioSource.SCENARIO_TARGETS), Class.forName(scenario), "");
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the distribution lacks " + e.getMessage(), e);
        }
    }

    private static List<Path> bundledCluster() {
        try {
            return BundledJars.unpack("META-INF/heddle/cluster");
        } catch (LoadingException e) {
            throw new UsageException(e.getMessage(), e);
        }
    }
}
