package dev.heddle.api.akka;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;

import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.internal.DefinedProperty;
import dev.heddle.harness.schedule.Likeness;
import dev.heddle.system.cluster.Reunited;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The target {@code cluster}: a cluster with the user's own settings, whose only actor is a singleton. */
final class EmptyCluster {
    private static final Duration REUNITES = Duration.ofMinutes(2);
    private static final String AKKA = "akka";
    private static final String RESOLVER = "cluster.split-brain-resolver";
    private static final String STRATEGY = "active-strategy";
    private static final Set<String> STRATEGIES = new TreeSet<>(
            List.of("down-all", "keep-majority", "keep-oldest", "lease-majority", "static-quorum"));

    private EmptyCluster() {}

    static Scenario scenario(Setup setup) {
        String config = setup.option("config", "HOCON", "settings for the cluster, see --config; none", "");
        checkResolver(ConfigFactory.parseString(config));
        return Actors
                .cluster(setup.nodes(2),
                        system -> ClusterSingleton.get(system).init(SingletonActor.of(Behaviors.empty(), "job")))
                .config(config)
                .checkOnRequest(Actors.majoritySurvives(), (DefinedProperty) Reunited::invariant)
                .settles(REUNITES)
                .tolerates(CRASH, PARTITION);
    }

    /** Refuses unknown settings of the split-brain resolver, because Akka ignores them silently. */
    private static void checkResolver(Config config) {
        Config reference = ConfigFactory.defaultReference(EmptyCluster.class.getClassLoader());
        if (config.hasPath(AKKA) && config.getConfig(AKKA).hasPath(RESOLVER)) {
            Set<String> known = new TreeSet<>(reference.getConfig(AKKA).getObject(RESOLVER).keySet());
            Config given = config.getConfig(AKKA).getConfig(RESOLVER);
            given.root().keySet().stream().sorted().forEach(setting -> check("setting", setting, known));
            if (given.hasPath(STRATEGY)) {
                check("strategy", given.getString(STRATEGY), STRATEGIES);
            }
        }
    }

    private static void check(String what, String name, Set<String> known) {
        if (!known.contains(name)) {
            throw new IllegalArgumentException(
                    "the split-brain resolver has no " + what + " '" + name + "'" + Likeness.hint(name, known));
        }
    }
}
