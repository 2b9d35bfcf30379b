package dev.heddle.extensions.init;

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
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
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
        ApplicationConfig config = new ApplicationConfig(new TreeMap<>(), new TreeMap<>());
        VariableGuesses guesses = new VariableGuesses(module.files());
        REQUIRED_BY_CODE.matcher(sources).results().forEach(found -> config.require(found.group(1), guesses));
        if (module.usesQuarkus()) {
            config.values.putAll(new QuarkusSettings(module).values(name -> config.require(name, guesses)));
            return config;
        }
        if (module.uses("spring-boot")) {
            config.values.putAll(new SpringSettings(module).values(name -> config.require(name, guesses)));
            // A Spring application may also have an actor system, with settings of its own.
            if (module.files().named("application\\.conf").isEmpty()) {
                return config;
            }
        }
        try (URLClassLoader loader = module.resources()) {
            ConfigParseOptions options = ConfigParseOptions.defaults().setClassLoader(loader)
                    .setIncluder(new ProjectIncluder(module.files().boundary()));
            Config all = parse(module, options).withFallback(ConfigFactory.parseResources("reference.conf", options));
            withoutDefault(all).forEach(name -> config.require(name, guesses));
            resolve(all, config.variables::get, name -> config.require(name, guesses))
                    .entrySet().stream().filter(setting -> !isDefault(setting.getValue()))
                    .forEach(setting -> config.values.putIfAbsent(setting.getKey(),
                            setting.getValue().unwrapped().toString()));
        } catch (ConfigException e) {
            throw new UsageException("cannot read the application's configuration: " + e.getMessage(), e);
        } catch (StackOverflowError e) {
            // The library has no limit of its own, and parses and resolves by recursion.
            throw new UsageException(
                    "cannot read the application's configuration: its HOCON is nested too deeply; flatten it", e);
        }
        return config;
    }

    /** Returns a value for a missing substitution, and records it if the scenario must set it as a variable. */
    private String require(String name, VariableGuesses guesses) {
        String value = guesses.valueOf(name);
        // Other names are system properties. Each simulated process has its own host name.
        if (name.matches("[A-Z\\d_]+") && !name.equals("HOSTNAME")) {
            variables.put(name, value);
        }
        return value;
    }

    private static Config parse(BuiltModule module, ConfigParseOptions options) {
        Properties properties = new Properties();
        properties.putAll(module.systemProperties());
        return ConfigFactory.parseProperties(properties).withFallback(parseFile(module, options));
    }

    private static Config parseFile(BuiltModule module, ConfigParseOptions options) {
        Map<String, String> properties = module.systemProperties();
        if (properties.containsKey("config.file")) {
            Path file = module.project().resolve(properties.get("config.file"));
            return module.files().boundary().contains(file) ? ConfigFactory.parseFile(file.toFile(), options)
                    : ConfigFactory.empty();
        }
        // Spring's application.properties has placeholders that only Spring can resolve.
        String standard = module.uses("spring-boot") ? "application.conf" : "application";
        return ConfigFactory.parseResourcesAnySyntax(properties.getOrDefault("config.resource", standard), options);
    }

    /** Returns the essential variables that look optional, but are the only source of a setting. */
    private static Stream<String> withoutDefault(Config all) {
        Config without = resolve(all, name -> null, name -> "");
        // Each variable gets its own name as its value, which then appears in the settings that it adds.
        return resolve(all, name -> VariableGuesses.isEssential(name) ? name : null, name -> "").entrySet().stream()
                .filter(setting -> !without.hasPath(setting.getKey()))
                .map(setting -> setting.getValue().unwrapped().toString())
                .filter(name -> name.matches("\\w+") && VariableGuesses.isEssential(name));
    }

    /**
     * Replaces all substitutions that the configuration does not define itself.
     *
     * @param known returns the value of a variable, or null if it is unset
     * @param required returns a value for an unset variable that is not optional
     */
    private static Config resolve(Config config, UnaryOperator<String> known, UnaryOperator<String> required) {
        ConfigResolveOptions options = ConfigResolveOptions.noSystem();
        return config.resolve(options.setAllowUnresolved(true).appendResolver(new Resolver(known)))
                .resolve(options.appendResolver(new Resolver(required)));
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

    private record Resolver(UnaryOperator<String> variables) implements ConfigResolver {
        @Override
        public ConfigValue lookup(String name) {
            String value = variables.apply(name);
            return value == null ? null : ConfigValueFactory.fromAnyRef(value);
        }

        @Override
        public ConfigResolver withFallback(ConfigResolver fallback) {
            return this;
        }
    }
}
