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
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An application's settings, without its libraries' defaults.
 *
 * @param values the values as text, by path
 * @param variables a guessed value for each environment variable that the application requires
 */
record ApplicationConfig(SortedMap<String, String> values, SortedMap<String, String> variables) {
    /** Matches the Scala code that throws if a variable is missing. The group is the variable's name. */
    private static final Pattern REQUIRED_BY_CODE = Pattern.compile("sys\\.env\\(\"(\\w+)\"\\)");

    /** @throws UsageException if the configuration is malformed */
    static ApplicationConfig read(BuiltModule module, String sources) throws IOException {
        ApplicationConfig read = new ApplicationConfig(new TreeMap<>(), new TreeMap<>());
        VariableGuesses guesses = new VariableGuesses(module);
        REQUIRED_BY_CODE.matcher(sources).results().forEach(found -> read.require(found.group(1), guesses));
        try (URLClassLoader loader = module.resources()) {
            ConfigParseOptions options = ConfigParseOptions.defaults().setClassLoader(loader);
            Config own = parse(module, options);
            Config all = own.withFallback(ConfigFactory.parseResources("reference.conf", options));
            withoutDefault(own, resolve(all, name -> null)).forEach(name -> read.require(name, guesses));
            // The first pass removes the optional substitutions.
            resolve(resolve(all, read.variables::get), name -> read.require(name, guesses))
                    .entrySet().stream().filter(setting -> !isDefault(setting.getValue()))
                    .forEach(setting -> read.values.put(setting.getKey(), setting.getValue().unwrapped().toString()));
        } catch (ConfigException e) {
            throw new UsageException("cannot read the application's configuration: " + e.getMessage(), e);
        }
        return read;
    }

    /** Records that the application needs a variable, and returns its value. */
    private String require(String name, VariableGuesses guesses) {
        String value = guesses.valueOf(name);
        // Other names are system properties. Each simulated process has its own host name.
        if (name.matches("[A-Z\\d_]+") && !name.equals("HOSTNAME")) {
            variables.put(name, value);
        }
        return value;
    }

    private static Config parse(BuiltModule module, ConfigParseOptions options) {
        Map<String, String> given = module.systemProperties();
        Properties properties = new Properties();
        properties.putAll(given);
        return ConfigFactory.parseProperties(properties).withFallback(given.containsKey("config.file")
                ? ConfigFactory.parseFile(module.project().resolve(given.get("config.file")).toFile(), options)
                : ConfigFactory.parseResourcesAnySyntax(given.getOrDefault("config.resource", "application"), options));
    }

    /** Returns the essential variables that look optional, but are the only source of a setting. */
    private static Stream<String> withoutDefault(Config own, Config withoutVariables) {
        Set<String> known = withoutVariables.entrySet().stream().map(Map.Entry::getKey).collect(Collectors.toSet());
        return resolve(own, name -> VariableGuesses.isEssential(name) ? name : null).entrySet().stream()
                .filter(setting -> !known.contains(setting.getKey()))
                .map(setting -> setting.getValue().origin().description()).filter(VariableGuesses::isEssential)
                .filter(name -> name.matches("\\w+"));
    }

    /** @param variables returns the value of a variable, or null to leave it unset */
    private static Config resolve(Config config, UnaryOperator<String> variables) {
        return config.resolve(
                ConfigResolveOptions.noSystem().setAllowUnresolved(true).appendResolver(new Resolver(variables)));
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

    /** A source of values whose origin is the name of their variable. */
    private record Resolver(UnaryOperator<String> variables) implements ConfigResolver {
        @Override
        public ConfigValue lookup(String name) {
            String value = variables.apply(name);
            return value == null ? null : ConfigValueFactory.fromAnyRef(value, name);
        }

        @Override
        public ConfigResolver withFallback(ConfigResolver fallback) {
            return this;
        }
    }
}
