package dev.heddle.api.akka;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Fault.PARTITION;

import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.ClusterSingleton;
import akka.cluster.typed.SingletonActor;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.harness.schedule.Similarity;
import dev.heddle.harness.support.library.ClusterPaths;
import dev.heddle.system.cluster.Reunited;
import dev.heddle.system.property.DefinedProperty;
import java.io.File;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The {@code cluster} target: a cluster with the user's own settings, whose only actor is a singleton. */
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
        Config settings;
        try {
            settings = parse(config);
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException("the option 'config' is nested too deeply; flatten its settings", e);
        }
        checkResolver(settings);
        return Actors
                .cluster(setup.nodes(2),
                        system -> ClusterSingleton.get(system).init(SingletonActor.of(Behaviors.empty(), "job")))
                .config(settings.root().render(ConfigRenderOptions.concise()))
                .checkOnRequest(Actors.majoritySurvives(), (DefinedProperty) Reunited::invariant)
                .recoversWithin(REUNITES)
                .tolerates(CRASH, PARTITION);
    }

    /** Parses a schedule's settings, which must not read variables or files. */
    private static Config parse(String text) {
        Config config = ConfigFactory.parseString(text, ConfigParseOptions.defaults().setIncluder(new NoIncludes()));
        if (!config.isResolved()) {
            throw new IllegalArgumentException("the option 'config' contains a substitution, but a schedule must not"
                    + " read variables; inline the value instead");
        }
        config.entrySet().stream().map(Map.Entry::getKey).sorted()
                .filter(path -> !path.startsWith(AKKA + ".")
                        || !ClusterPaths.accepts(path.substring(AKKA.length() + 1)))
                .findFirst().ifPresent(path -> {
                    throw new IllegalArgumentException("the option 'config' cannot set " + path + "; keep only the"
                            + " settings of " + String.join(", ", ClusterPaths.SECTIONS)
                            + " that do not refer to files");
                });
        return config;
    }

    /** An includer that rejects every kind of include. */
    private static final class NoIncludes
            implements
                ConfigIncluder,
                ConfigIncluderFile,
                ConfigIncluderURL,
                ConfigIncluderClasspath {
        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return this;
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String name) {
            throw new IllegalArgumentException("the option 'config' includes '" + name + "', but a schedule must not"
                    + " read files; inline the settings instead");
        }

        @Override
        public ConfigObject includeFile(ConfigIncludeContext context, File file) {
            return include(context, file.toString());
        }

        @Override
        public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
            return include(context, url.toString());
        }

        @Override
        public ConfigObject includeResources(ConfigIncludeContext context, String name) {
            return include(context, name);
        }
    }

    /** Rejects unknown split-brain resolver settings, because Akka silently ignores them. */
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
                    "the split-brain resolver has no " + what + " '" + name + "'" + Similarity.hint(name, known));
        }
    }
}
