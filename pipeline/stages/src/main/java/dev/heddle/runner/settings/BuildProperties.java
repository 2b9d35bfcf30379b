package dev.heddle.runner.settings;

import dev.heddle.harness.schedule.Similarity;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads settings from a build's system properties and environment variables, and rejects unknown names. */
public final class BuildProperties {
    private static final String JUNIT_FILE = "junit-platform.properties";
    private static final String VARIABLE_PREFIX = "HEDDLE_";

    /**
     * The properties that are not settings: the Maven plugin's parameters, which Maven also passes to tests, those
     * that Heddle's tools use to launch each other, and the usual name for Heddle's version in a build.
     */
    private static final List<String> OTHERS = List.of(
            "arguments", "jvmArguments", "out", "reports", "scenarios", "schedules", "skip",
            "command", "fractionOfBuild", "log", "module", "noStatus", "replay", "spanScaleFactor", "test",
            "testCommand", "version");

    /** The Heddle environment variables that are not settings. */
    private static final List<String> OTHER_VARIABLES = List.of("HEDDLE_CACHE", "HEDDLE_JAVA_OPTIONS",
            "HEDDLE_JOIN_SECRET", "HEDDLE_MASKED_OPTIONS", "HEDDLE_PARENT_PID", "HEDDLE_POSTGRES");

    private BuildProperties() {}

    /**
     * Returns the part of the time that the Gradle plugin has given to this JVM's tests, or else 1.
     *
     * @param properties returns the value of a property, or null
     */
    public static double fractionOfBuild(UnaryOperator<String> properties) {
        String fraction = properties.apply("heddle.fractionOfBuild");
        return fraction == null ? 1 : Double.parseDouble(fraction);
    }

    /**
     * Returns the settings for the tests in this JVM. Properties and environment variables override
     * {@value #JUNIT_FILE}.
     *
     * @param properties returns the value of a property, or null
     * @throws UsageException if a name is unknown, or a value is invalid
     */
    public static SettingValues ofThisJvm(UnaryOperator<String> properties) {
        Properties file = junitFile();
        requireKnown(file.stringPropertyNames());
        requireKnown(System.getProperties().stringPropertyNames());
        UnaryOperator<String> given = overrides(properties, file);
        SettingValues values = read(file::getProperty, Map.of()).overriddenBy(read(given, System.getenv()));
        for (Setting<?> setting : Settings.about(Setting.Topic.JVM)) {
            if (values.has(setting) && System.getProperty(setting.systemProperty()) == null) {
                throw new UsageException(values.spelling(setting) + " has no effect here, because it applies to the"
                        + " whole JVM; start the test JVM with -D" + setting.systemProperty() + "="
                        + values.text(setting));
            }
        }
        return values;
    }

    /**
     * Returns the settings from the given properties, falling back to the corresponding environment variables.
     *
     * @param properties returns the value of a property, or null
     * @throws UsageException if a value is invalid, or a variable name is misspelled
     */
    public static SettingValues read(UnaryOperator<String> properties, Map<String, String> environment) {
        new TreeSet<>(environment.keySet()).forEach(BuildProperties::requireNoTypo);
        SettingValues values = SettingValues.NONE;
        for (Setting<?> setting : Settings.all()) {
            String property = properties.apply(setting.systemProperty());
            String variable = environment.getOrDefault(setting.variable(), "");
            if (property != null) {
                values = values.withText(setting, setting.systemProperty(), property);
            } else if (!variable.isBlank()) {
                // CI systems set a variable that has no value to the empty string, which must not enable a flag.
                values = values.withText(setting, setting.variable(), variable);
            }
        }
        return values;
    }

    /**
     * Returns a warning for each specified setting that applies only to scenarios. Settings in {@value #JUNIT_FILE} are
     * exempt, because the build's scenarios read the same file.
     *
     * @param properties returns the value of a property, or null
     */
    public static List<String> ignoredByExistingTests(
            UnaryOperator<String> properties, Map<String, String> environment) {
        SettingValues given = read(overrides(properties, junitFile()), environment);
        return Settings.all().stream().filter(given::has)
                .filter(setting -> !setting.appliesTo(Setting.Scope.EXISTING_TESTS))
                .map(setting -> given.spelling(setting) + " has no effect on existing tests; it applies to scenarios")
                .toList();
    }

    /** Hides values that come from the file, which JUnit's lookup uses as a fallback. */
    private static UnaryOperator<String> overrides(UnaryOperator<String> properties, Properties file) {
        return name -> {
            String value = properties.apply(name);
            boolean isFromFile = System.getProperty(name) == null && Objects.equals(value, file.getProperty(name));
            return isFromFile ? null : value;
        };
    }

    /** Rejects unknown system properties that start with {@value Setting#PREFIX}. */
    public static void requireKnown(Collection<String> properties) {
        List<String> known = Stream.concat(Settings.all().stream().map(Setting::name), OTHERS.stream()).toList();
        for (String property : new TreeSet<>(properties)) {
            if (!property.startsWith(Setting.PREFIX)) {
                continue;
            }
            String name = property.substring(Setting.PREFIX.length());
            if (!known.contains(name)) {
                String fix = Similarity.nearest(name, known)
                        .map(near -> "did you mean -D" + Setting.PREFIX + near + "?")
                        .orElse("docs/settings.md lists all settings");
                throw new UsageException("unknown setting -D" + property + "; " + fix);
            }
        }
    }

    /** Rejects a variable that resembles a setting. Others, such as {@code HEDDLE_HOME}, may be the user's own. */
    private static void requireNoTypo(String variable) {
        String upperCase = variable.toUpperCase(Locale.ROOT);
        if (!upperCase.startsWith(VARIABLE_PREFIX) || isKnownVariable(variable)) {
            return;
        }
        // The common prefix would make all names look similar, so it is left out of the comparison.
        List<String> names = Settings.all().stream().map(setting -> setting.name().toUpperCase(Locale.ROOT)).toList();
        Optional<String> nearest = Similarity.nearest(upperCase.substring(VARIABLE_PREFIX.length()), names);
        if (nearest.isPresent()) {
            throw new UsageException("unknown environment variable " + variable + "; did you mean " + VARIABLE_PREFIX
                    + nearest.get() + "?");
        }
    }

    private static boolean isKnownVariable(String variable) {
        return OTHER_VARIABLES.contains(variable)
                || Settings.all().stream().map(Setting::variable).anyMatch(variable::equals);
    }

    /** Reads JUnit's configuration file, because JUnit does not expose parameter names to extensions. */
    private static Properties junitFile() {
        Properties values = new Properties();
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        if (loader == null) {
            return values;
        }
        try (InputStream file = loader.getResourceAsStream(JUNIT_FILE)) {
            if (file != null) {
                values.load(file);
            }
            return values;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + JUNIT_FILE, e);
        }
    }
}
