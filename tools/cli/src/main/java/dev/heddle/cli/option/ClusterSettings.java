package dev.heddle.cli.option;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import dev.heddle.harness.support.library.ClusterPaths;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.runner.UsageException;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster settings in the application's configuration.
 *
 * @param text the settings for a schedule header
 * @param notCovered descriptions of the configuration that the text omits
 */
record ClusterSettings(String text, List<String> notCovered) {
    private static final int MAX_MEBIBYTES = 4;
    private static final Pattern OF_LIBRARY = Pattern.compile("(?:akka|pekko)\\.(.*)");

    /** The placeholder for a variable that is not set. */
    private static final String UNSET = "heddle-unset";
    private static final Pattern UNSET_VARIABLE = Pattern.compile(UNSET + "<(.*?)>");

    /**
     * Reads an Akka or Pekko {@code application.conf}.
     *
     * @param ofPekko true if Pekko is under test, false for Akka
     */
    static ClusterSettings read(File file, boolean ofPekko) {
        if (!file.isFile()) {
            throw new UsageException(
                    "--config: cannot read " + file + (file.exists() ? ": not a file" : ": no such file"));
        }
        if (file.length() > MAX_MEBIBYTES << 20) {
            throw new UsageException("--config " + file + " is larger than the limit of " + MAX_MEBIBYTES
                    + " MiB; specify a file with only the cluster's settings");
        }
        try {
            return parse(file, ofPekko);
        } catch (StackOverflowError e) {
            // Typesafe Config has no limit of its own.
            throw new UsageException("--config " + file + " is nested too deeply; flatten its settings", e);
        }
    }

    private static ClusterSettings parse(File file, boolean ofPekko) {
        RecordingIncluder includer = new RecordingIncluder();
        Config config;
        Config withPlaceholders;
        try {
            Config parsed = ConfigFactory.parseFile(file, ConfigParseOptions.defaults().setIncluder(includer));
            ConfigResolveOptions placeholders = ConfigResolveOptions.defaults().appendResolver(new Unset());
            // The first pass removes the optional substitutions that are not set.
            config = parsed.resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true)).resolve(placeholders);
            withPlaceholders = parsed.resolve(placeholders);
        } catch (ConfigException e) {
            throw new UsageException("--config " + file + ": " + e.getMessage(), e);
        }
        unset(config).findFirst().ifPresent(setting -> {
            throw new UsageException("--config " + file + ": " + setting + "; set that environment variable to its"
                    + " production value");
        });
        List<String> notCovered = new ArrayList<>(unset(withPlaceholders).toList());
        includer.missing().forEach(name -> notCovered.add("the missing or empty included file '" + name + "'"));
        String ignored = config.entrySet().stream().map(Map.Entry::getKey)
                .filter(path -> OF_LIBRARY.matcher(path).matches() && !isAccepted(path))
                .sorted().collect(Collectors.joining(", "));
        if (!ignored.isEmpty()) {
            notCovered.add("the settings " + ignored);
        }
        String text = text(config, file);
        return new ClusterSettings(ofPekko ? inPekko(text) : inAkka(text), notCovered);
    }

    private static boolean isAccepted(String path) {
        Matcher setting = OF_LIBRARY.matcher(path);
        return setting.matches() && ClusterPaths.accepts(setting.group(1));
    }

    /** Returns the accepted settings as {@code PATH=VALUE}, sorted. */
    private static Stream<String> accepted(Config config) {
        return config.entrySet().stream().filter(setting -> isAccepted(setting.getKey()))
                .map(setting -> setting.getKey() + "=" + setting.getValue().render(ConfigRenderOptions.concise()))
                .sorted();
    }

    /** Describes the accepted settings that contain a placeholder. */
    private static Stream<String> unset(Config config) {
        return accepted(config).flatMap(setting -> UNSET_VARIABLE.matcher(setting).results().map(
                variable -> setting.split("=", 2)[0] + " uses " + variable.group(1) + ", which is not set"));
    }

    private static String text(Config config, File file) {
        // The test cluster never contacts a real server, so neither a search nor a replay needs the secrets.
        String settings = accepted(config).map(Secrets::mask).collect(Collectors.joining(","));
        if (settings.isEmpty()) {
            throw new UsageException("--config " + file + " has no cluster settings (akka.cluster or"
                    + " pekko.cluster); specify the application.conf that your nodes start with");
        }
        if (settings.contains("split-brain-resolver.") && !settings.contains("downing-provider-class=")) {
            throw new UsageException("--config " + file + ": the split-brain resolver is disabled, so its settings have"
                    + " no effect; set cluster.downing-provider-class, as described in the resolver's documentation");
        }
        return settings;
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
            return ConfigValueFactory.fromAnyRef(UNSET + "<" + path + ">");
        }

        @Override
        public ConfigResolver withFallback(ConfigResolver fallback) {
            return this;
        }
    }
}
