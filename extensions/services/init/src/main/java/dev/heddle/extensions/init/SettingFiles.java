package dev.heddle.extensions.init;

import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.InputTextException;
import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.document.DocumentFile;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The properties and YAML files in which Spring Boot and Quarkus keep their settings. */
final class SettingFiles {
    /** Matches a placeholder with no other one inside. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(?<name>[^:${}]+)(?::(?<default>[^{}]*))?}");
    private static final int MAX_NESTING = 10;

    private SettingFiles() {}

    /**
     * Replaces the placeholders in a value.
     *
     * @param required returns a value for a variable without a default
     */
    static String resolve(String value, Map<String, String> values, UnaryOperator<String> required) {
        String resolved = value;
        for (int i = 0; i < MAX_NESTING && resolved.contains("${"); i++) {
            Matcher placeholder = PLACEHOLDER.matcher(resolved);
            resolved =
                    placeholder.replaceAll(found -> Matcher.quoteReplacement(valueOf(placeholder, values, required)));
        }
        return resolved;
    }

    private static String valueOf(Matcher placeholder, Map<String, String> values, UnaryOperator<String> required) {
        String name = placeholder.group("name");
        if (values.containsKey(name)) {
            return values.get(name);
        }
        String defaultValue = placeholder.group("default");
        if (defaultValue != null) {
            return defaultValue;
        }
        return required.apply(name);
    }

    /** Returns the documents of the resources with a base name, in the order in which they apply. */
    static List<Map<String, String>> documents(BuiltModule module, String baseName) throws IOException {
        List<Map<String, String>> documents = new ArrayList<>();
        try (URLClassLoader loader = module.resources()) {
            for (String directory : List.of("", "config/")) {
                for (String extension : List.of(".yaml", ".yml", ".properties")) {
                    String name = directory + baseName + extension;
                    try (InputStream in = loader.getResourceAsStream(name)) {
                        if (in != null) {
                            documents.addAll(parse(name, in));
                        }
                    }
                }
            }
        }
        return documents;
    }

    private static List<Map<String, String>> parse(String name, InputStream in) throws IOException {
        List<Map<String, String>> documents = new ArrayList<>();
        try {
            List<DataTree> trees = name.endsWith(".properties") ? properties(in)
                    : Documents.READER.settingsYaml(InputText.read(in, name, DocumentFile.MAX_MEBIBYTES));
            for (DataTree tree : trees) {
                Map<String, String> values = new TreeMap<>();
                tree.members().forEach((key, value) -> flatten(key, value, values));
                documents.add(values);
            }
        } catch (InputTextException e) {
            throw new UsageException("cannot read the application's configuration: " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new UsageException("cannot read the application's configuration: " + name + ": " + e.getMessage(), e);
        }
        return documents;
    }

    private static List<DataTree> properties(InputStream in) throws IOException {
        // Spring reads this format as ISO 8859-1 and Quarkus as UTF-8, so no byte is a reason to refuse the file.
        String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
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
