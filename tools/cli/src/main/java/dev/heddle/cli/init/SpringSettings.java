package dev.heddle.cli.init;

import dev.heddle.cli.init.document.DataTree;
import dev.heddle.cli.init.document.DocumentReader;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of a Spring Boot application, with its profiles. */
final class SpringSettings {
    static final String ACTIVE = "spring.profiles.active";

    private static final String FILES = "application-(.+)\\.(properties|ya?ml)";
    /** Matches a placeholder with no other one inside. The groups are the name and the default. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:${}]+)(?::([^{}]*))?}");
    private static final int MAX_NESTING = 10;
    /** Patterns for the names of profiles, the most suitable one first. */
    private static final List<String> PREFERRED =
            List.of(".*(postgres|pg).*", ".*local.*", ".*dev.*", ".*(docker|compose).*", "(?!.*test).*", ".*");

    private final BuiltModule module;
    /** The documents of the files without a profile in their names. The later ones override the earlier ones. */
    private final List<Map<String, String>> common;

    SpringSettings(BuiltModule module) throws IOException {
        this.module = module;
        common = documents("application");
    }

    /**
     * Returns the settings under the active profiles.
     *
     * @param required returns a value for a variable without a default
     */
    SortedMap<String, String> values(UnaryOperator<String> required) throws IOException {
        SortedMap<String, String> values = new TreeMap<>();
        List<String> active = active();
        List<Map<String, String>> documents = new ArrayList<>(common);
        for (String profile : active) {
            documents.addAll(documents("application-" + profile));
        }
        documents.stream().filter(document -> applies(document, active)).forEach(values::putAll);
        values.putAll(module.systemProperties());
        values.replaceAll((key, value) -> resolve(value, values, required));
        return values;
    }

    List<String> active() {
        Map<String, String> base = new TreeMap<>();
        common.stream().filter(document -> condition(document).isEmpty()).forEach(base::putAll);
        base.putAll(module.systemProperties());
        String chosen = resolve(base.getOrDefault(ACTIVE, ""), base, name -> "");
        Set<String> active = new LinkedHashSet<>(names(base.getOrDefault("spring.profiles.include", "")));
        for (String profile : names(
                chosen.isBlank() ? base.getOrDefault("spring.profiles.default", "default") : chosen)) {
            active.add(profile);
            active.addAll(names(base.getOrDefault("spring.profiles.group." + profile, "")));
        }
        return List.copyOf(active);
    }

    /**
     * Returns the values for {@link #ACTIVE} that are worth a try, in order. Each adds one profile, and keeps those
     * that choose no database.
     */
    List<String> alternatives() throws IOException {
        List<String> kept = new ArrayList<>();
        for (String profile : active()) {
            if (!profile.equals("default") && !choosesDatabase(profile)) {
                kept.add(profile + ",");
            }
        }
        Stream<String> ofFiles = module.files(FILES).stream().map(Path::getFileName)
                .map(name -> name.toString().replaceFirst(FILES, "$1"));
        Stream<String> ofDocuments = common.stream().flatMap(document -> condition(document).stream())
                .flatMap(condition -> names(condition).stream()).filter(name -> !name.startsWith("!"));
        return Stream.concat(ofFiles, ofDocuments).distinct().sorted(Comparator.comparing(SpringSettings::rank))
                .map(profile -> String.join("", kept) + profile).toList();
    }

    private static int rank(String profile) {
        return (int) PREFERRED.stream().takeWhile(pattern -> !profile.matches(pattern)).count();
    }

    private boolean choosesDatabase(String profile) throws IOException {
        Stream<Map<String, String>> own = common.stream()
                .filter(document -> condition(document).filter(names -> names(names).contains(profile)).isPresent());
        return Stream.concat(own, documents("application-" + profile).stream())
                .flatMap(document -> document.keySet().stream())
                .anyMatch(key -> key.matches("spring\\.(datasource|r2dbc)\\.url"));
    }

    private static Optional<String> condition(Map<String, String> document) {
        return Optional.ofNullable(
                document.getOrDefault("spring.config.activate.on-profile", document.get("spring.profiles")));
    }

    /** Evaluates a condition such as {@code dev, test} or {@code postgres & !cloud}. Ignores its parentheses. */
    private static boolean applies(Map<String, String> document, List<String> active) {
        return condition(document).map(condition -> Stream.of(condition.split("[,|]"))
                .anyMatch(alternative -> names(alternative).stream()
                        .allMatch(name -> active.contains(name.replace("!", "")) != name.startsWith("!"))))
                .orElse(true);
    }

    private static List<String> names(String list) {
        return Stream.of(list.split("[\\s,|&()]+")).filter(name -> !name.isEmpty()).toList();
    }

    private static String resolve(String value, Map<String, String> values, UnaryOperator<String> required) {
        String resolved = value;
        for (int i = 0; i < MAX_NESTING && resolved.contains("${"); i++) {
            resolved = PLACEHOLDER.matcher(resolved).replaceAll(found -> Matcher.quoteReplacement(
                    Optional.ofNullable(values.getOrDefault(found.group(1), found.group(2)))
                            .orElseGet(() -> required.apply(found.group(1)))));
        }
        return resolved;
    }

    /** Returns the documents of the resources with a base name, in the order in which Spring applies them. */
    private List<Map<String, String>> documents(String baseName) throws IOException {
        List<Map<String, String>> documents = new ArrayList<>();
        try (URLClassLoader loader = module.resources()) {
            for (String directory : List.of("", "config/")) {
                for (String extension : List.of(".yaml", ".yml", ".properties")) {
                    String name = directory + baseName + extension;
                    try (InputStream in = loader.getResourceAsStream(name)) {
                        if (in != null) {
                            documents.addAll(parse(name, new String(in.readAllBytes(), StandardCharsets.UTF_8)));
                        }
                    }
                }
            }
        }
        return documents;
    }

    private static List<Map<String, String>> parse(String name, String text) throws IOException {
        List<Map<String, String>> documents = new ArrayList<>();
        try {
            for (DataTree tree : name.endsWith(".properties") ? properties(text) : DocumentReader.yaml(text)) {
                Map<String, String> values = new TreeMap<>();
                tree.members().forEach((key, value) -> flatten(key, value, values));
                documents.add(values);
            }
        } catch (IllegalArgumentException e) {
            throw new UsageException("cannot read the application's configuration: " + name + ": " + e.getMessage(), e);
        }
        return documents;
    }

    private static List<DataTree> properties(String text) throws IOException {
        List<DataTree> documents = new ArrayList<>();
        for (String document : text.split("(?m)^[#!]---\\h*$")) {
            Properties properties = new Properties();
            properties.load(new StringReader(document));
            documents.add(DataTree.of(properties));
        }
        return documents;
    }

    private static void flatten(String key, DataTree value, Map<String, String> values) {
        if (value.isObject()) {
            value.members().forEach((name, member) -> flatten(key + "." + name, member, values));
        } else if (value.isList()) {
            values.put(key, String.join(",", value.items().stream().map(DataTree::text).toList()));
        } else {
            values.put(key, value.text().strip());
        }
    }
}
