package dev.heddle.cli.option;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import dev.heddle.harness.secret.Secrets;
import dev.heddle.runner.UsageException;
import java.io.File;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of a cluster in the application's configuration, as text for the header of a schedule. */
final class ClusterSettings {
    /** The settings to keep. Others may name classes and hosts that the test cluster lacks. */
    private static final List<String> KEPT =
            List.of("cluster", "coordination", "remote.watch-failure-detector", "discovery");

    /** The placeholder for unresolved variables. Settings that contain it are dropped. */
    private static final String UNSET = "heddle-unset";

    private ClusterSettings() {}

    /**
     * Reads an {@code application.conf} of Akka or Pekko.
     *
     * @param ofPekko true if Pekko is under test, false for Akka
     */
    static String read(File file, boolean ofPekko) {
        if (!file.isFile()) {
            throw new UsageException(
                    "--config: cannot read " + file + (file.exists() ? ": not a file" : ": no such file"));
        }
        Config config;
        try {
            config = ConfigFactory.parseFile(file)
                    .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true))
                    .resolve(ConfigResolveOptions.defaults().appendResolver(new Unset()));
        } catch (ConfigException e) {
            throw new UsageException("--config " + file + ": " + e.getMessage(), e);
        }
        String settings = Stream.of("akka", "pekko")
                .filter(config::hasPath)
                .flatMap(library -> KEPT.stream().map(part -> library + "." + part).filter(config::hasPath)
                        .flatMap(path -> config.withOnlyPath(path).entrySet().stream()))
                .map(setting -> setting.getKey() + "=" + setting.getValue().render(ConfigRenderOptions.concise()))
                .filter(setting -> !setting.contains(UNSET))
                // The test cluster reaches no real server, so neither a search nor a replay needs the secrets.
                .map(setting -> Secrets.replace(setting, secret -> Secrets.MASKED))
                .sorted()
                .collect(Collectors.joining(","));
        if (settings.isEmpty()) {
            throw new UsageException("--config " + file + " has no settings of a cluster (akka.cluster or"
                    + " pekko.cluster); give the application.conf that your nodes start with");
        }
        if (settings.contains("split-brain-resolver.") && !settings.contains("downing-provider-class=")) {
            throw new UsageException("--config " + file + ": the split-brain resolver is off, so its settings have"
                    + " no effect; set cluster.downing-provider-class, as the documentation of the resolver says");
        }
        return ofPekko ? inPekko(settings) : inAkka(settings);
    }

    private static String inAkka(String settings) {
        return settings.replace("org.apache.pekko.", "akka.").replaceAll("(?<![\\w.])pekko(?=\\.|://)", "akka");
    }

    private static String inPekko(String settings) {
        return settings.replaceAll("(?<=\")akka\\.", "org.apache.pekko.")
                .replaceAll("(?<![\\w.])akka(?=\\.|://)", "pekko");
    }

    private static final class Unset implements ConfigResolver {
        @Override
        public ConfigValue lookup(String path) {
            return ConfigValueFactory.fromAnyRef(UNSET);
        }

        @Override
        public ConfigResolver withFallback(ConfigResolver fallback) {
            return this;
        }
    }
}
