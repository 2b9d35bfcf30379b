package dev.heddle.cli.init;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An application's settings, without its libraries' defaults. The real environment is ignored, as it may hold secrets.
 *
 * @param values the values as text, by path
 * @param variables a guessed value for each environment variable that the settings require
 */
record ApplicationConfig(SortedMap<String, String> values, SortedMap<String, String> variables) {
    /** The values of required variables. The first pattern that occurs in a name applies. */
    private static final List<Map.Entry<String, String>> GUESSES = List.of(
            Map.entry("JDBC|(DB|DATABASE|POSTGRES|PG).*UR[LI]", "jdbc:postgresql://localhost:5432/app"),
            Map.entry("BOOTSTRAP|BROKERS|KAFKA.*(SERVER|URL)", "localhost:9092"),
            Map.entry("(DB|DATABASE|POSTGRES|PG).*PORT", "5432"), Map.entry("KAFKA.*PORT", "9092"),
            Map.entry("(^|_)PORT$", "8080"), Map.entry("HOST|INTERFACE", "localhost"), Map.entry("", "app"));

    /** @throws UsageException if the configuration is malformed */
    static ApplicationConfig read(BuiltModule module) throws IOException {
        ApplicationConfig read = new ApplicationConfig(new TreeMap<>(), new TreeMap<>());
        Map<String, String> given = module.systemProperties();
        Properties properties = new Properties();
        properties.putAll(given);
        try (URLClassLoader loader = module.resources()) {
            ConfigParseOptions options = ConfigParseOptions.defaults().setClassLoader(loader);
            Config own = ConfigFactory.parseProperties(properties).withFallback(given.containsKey("config.file")
                    ? ConfigFactory.parseFile(module.project().resolve(given.get("config.file")).toFile(), options)
                    : ConfigFactory.parseResourcesAnySyntax(given.getOrDefault("config.resource", "application"),
                            options));
            // The first pass removes the optional substitutions.
            own.withFallback(ConfigFactory.parseResources("reference.conf", options))
                    .resolve(ConfigResolveOptions.noSystem().setAllowUnresolved(true))
                    .resolve(ConfigResolveOptions.noSystem().appendResolver(new Guesser(read.variables)))
                    .entrySet().stream().filter(setting -> !isDefault(setting.getValue()))
                    .forEach(setting -> read.values.put(setting.getKey(), setting.getValue().unwrapped().toString()));
        } catch (ConfigException e) {
            throw new UsageException("cannot read the application's configuration: " + e.getMessage(), e);
        }
        return read;
    }

    private static boolean isDefault(ConfigValue value) {
        return value.origin().description().matches("(?!.*application).*\\.jar!/reference\\.conf.*");
    }

    /** Returns the paths that match a regular expression, ignoring case. */
    Stream<String> paths(String pattern) {
        return values.keySet().stream().filter(path -> path.matches("(?i)" + pattern));
    }

    Optional<String> first(String pattern) {
        return paths(pattern).map(values::get).filter(value -> !value.isEmpty()).findFirst();
    }

    private record Guesser(Map<String, String> guessed) implements ConfigResolver {
        @Override
        public ConfigValue lookup(String name) {
            String value = GUESSES.stream().filter(guess -> Pattern.compile(guess.getKey()).matcher(name).find())
                    .findFirst().orElseThrow().getValue();
            // Other names are system properties. Each simulated process has its own host name.
            if (name.matches("[A-Z\\d_]+") && !name.equals("HOSTNAME")) {
                guessed.put(name, value);
            }
            return ConfigValueFactory.fromAnyRef(value);
        }

        @Override
        public ConfigResolver withFallback(ConfigResolver fallback) {
            return this;
        }
    }
}
