package dev.heddle.harness.support.library;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The settings in the resource {@value #RESOURCE}. They are on the classpath, so all tools and replays see them.
 *
 * @param packages true for each package or class that belongs to the application, false for each that is left out
 * @param acceptedRaces the ids of the data races that are listed but do not count as failures
 * @param network the ids of the connection impairments for existing tests
 */
public record ProjectSettings(SortedMap<String, Boolean> packages, FailingRaces failOnRaces,
        Set<String> acceptedRaces, LocalDatabase postgres, List<String> network) {
    public static final String RESOURCE = "heddle.properties";
    public static final ProjectSettings DEFAULT =
            new ProjectSettings(new TreeMap<>(), FailingRaces.HARMFUL, Set.of(), new LocalDatabase("", List.of()),
                    List.of());

    private static final List<String> KEYS =
            List.of("include", "exclude", "failOnRaces", "acceptRaces", "postgres", "postgresScripts", "network");

    /**
     * The database server that existing tests expect at a fixed address.
     *
     * @param url the JDBC URL, or empty if no database is configured
     * @param scripts the initialization scripts, as resource names or file paths
     */
    public record LocalDatabase(String url, List<String> scripts) {}

    /** The data races that count as failures. The others are questions, except that {@code NONE} accepts all. */
    public enum FailingRaces {
        NONE, HARMFUL, ALL
    }

    /** @throws IllegalArgumentException if a key or a value is unknown */
    public static ProjectSettings parse(byte[] file) throws IOException {
        Properties values = new Properties();
        values.load(new ByteArrayInputStream(file));
        for (String key : new TreeSet<>(values.stringPropertyNames())) {
            require(KEYS.contains(key), "unknown key '" + key + "' (known keys: " + String.join(", ", KEYS) + ")");
        }
        SortedMap<String, Boolean> packages = new TreeMap<>();
        names(values, "include").forEach(name -> packages.put(name, true));
        names(values, "exclude").forEach(name -> packages.put(name, false));
        String races = values.getProperty("failOnRaces", "harmful").strip();
        require(races.matches("none|harmful|all"),
                "invalid failOnRaces value '" + races + "'; use none, harmful or all");
        var postgres = new LocalDatabase(values.getProperty("postgres", "").strip(), words(values, "postgresScripts"));
        require(postgres.scripts.isEmpty() || !postgres.url.isEmpty(), "postgresScripts requires postgres to be set");
        return new ProjectSettings(packages, FailingRaces.valueOf(races.toUpperCase(Locale.ROOT)),
                Set.copyOf(words(values, "acceptRaces")), postgres,
                words(values, "network"));
    }

    private static List<String> words(Properties values, String key) {
        return Stream.of(values.getProperty(key, "").split("[,\\s]+")).filter(word -> !word.isEmpty()).toList();
    }

    private static List<String> names(Properties values, String key) {
        List<String> names = words(values, key);
        names.forEach(name -> require(name.matches("[\\w$]+(\\.[\\w$]+)*"),
                key + " contains the invalid name '" + name
                        + "'; specify a package or a class, such as com.example.shop"));
        return names;
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Returns the setting for the longest name that matches a class, given its dotted name. */
    public Optional<Boolean> includes(String className) {
        return packages.keySet().stream()
                .filter(name -> (className + ".").startsWith(name + ".") || className.startsWith(name + "$"))
                .max(Comparator.comparingInt(String::length)).map(packages::get);
    }
}
