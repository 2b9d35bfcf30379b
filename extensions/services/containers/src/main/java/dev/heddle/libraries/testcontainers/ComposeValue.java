package dev.heddle.libraries.testcontainers;

import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.InputTextException;
import dev.heddle.jvm.thread.Carrier;
import java.io.File;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.testcontainers.shaded.org.yaml.snakeyaml.DumperOptions;
import org.testcontainers.shaded.org.yaml.snakeyaml.LoaderOptions;
import org.testcontainers.shaded.org.yaml.snakeyaml.Yaml;
import org.testcontainers.shaded.org.yaml.snakeyaml.constructor.SafeConstructor;
import org.testcontainers.shaded.org.yaml.snakeyaml.error.YAMLException;
import org.testcontainers.shaded.org.yaml.snakeyaml.nodes.Tag;
import org.testcontainers.shaded.org.yaml.snakeyaml.representer.Representer;
import org.testcontainers.shaded.org.yaml.snakeyaml.resolver.Resolver;

/**
 * A value in a Compose file. A value that does not have the expected form is reported as unsupported.
 *
 * @param path the keys that lead to the value, for messages
 * @param content a map, a list, a string, or null if the value is absent
 */
record ComposeValue(String path, Object content, ComposeVariables variables) {
    /** The maximum size of a Compose file, and of its files of variables. */
    static final int MAX_MEBIBYTES = 16;
    private static final int MAX_ALIASES = 1_000;

    /** Parses a file with the YAML library that Testcontainers includes. */
    static ComposeValue read(File file, ComposeVariables variables) {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(MAX_ALIASES);
        DumperOptions unused = new DumperOptions();
        Yaml yaml = new Yaml(new SafeConstructor(options), new Representer(unused), unused, options, new OnlyStrings());
        try {
            return new ComposeValue("", yaml.load(InputText.read(file.toPath(), MAX_MEBIBYTES)), variables);
        } catch (InputTextException e) {
            throw unsupported("an unreadable file (" + e.getMessage() + ")");
        } catch (IOException | YAMLException e) {
            throw unsupported("the YAML in " + file.getName() + " (" + e.toString().replaceAll("\\s+", " ") + ")");
        }
    }

    /** Reports a use of Compose as unsupported, and returns the error to throw. */
    static Error unsupported(String part) {
        return Carrier.refusal("started Docker Compose with " + part + ", which Heddle does not support",
                "use only the parts of Compose that docs/reference/testcontainers.md lists");
    }

    Error unsupported() {
        return unsupported(content instanceof String ? "'" + content + "' in " + path : path);
    }

    boolean isPresent() {
        return content != null;
    }

    boolean isList() {
        return content instanceof List;
    }

    /** Returns the string, with its variables replaced. */
    String text() {
        if (content instanceof String text) {
            return variables.expand(text);
        }
        throw unsupportedForm();
    }

    List<ComposeValue> items() {
        if (Objects.requireNonNullElse(content, List.of()) instanceof List<?> items) {
            return items.stream().map(item -> new ComposeValue(path, item, variables)).toList();
        }
        throw unsupportedForm();
    }

    List<String> texts() {
        return items().stream().map(ComposeValue::text).toList();
    }

    List<String> keys() {
        // With aliases, a key that is a collection could have a text of any length.
        if (map().keySet().stream().anyMatch(key -> key instanceof Collection || key instanceof Map)) {
            throw unsupportedForm();
        }
        return map().keySet().stream().map(String::valueOf).toList();
    }

    ComposeValue get(String key) {
        return new ComposeValue(path.isEmpty() ? key : path + "." + key, map().get(key), variables);
    }

    /** Reports any key as unsupported that does not match a pattern. Compose itself ignores the extension keys. */
    void allowOnly(String pattern) {
        for (String key : keys()) {
            if (!key.matches(pattern) && !key.startsWith("x-")) {
                throw unsupported(get(key).path);
            }
        }
    }

    private Map<?, ?> map() {
        if (Objects.requireNonNullElse(content, Map.of()) instanceof Map<?, ?> map) {
            return map;
        }
        throw unsupportedForm();
    }

    private Error unsupportedForm() {
        return unsupported(isPresent() ? "this syntax for " + path : "no value for " + path);
    }

    /** A resolver that keeps scalars as they are written. YAML 1.1 would turn {@code no} into {@code false}. */
    private static final class OnlyStrings extends Resolver {
        @Override
        protected void addImplicitResolvers() {
            addImplicitResolver(new Tag("tag:yaml.org,2002:merge"), Pattern.compile("<<"), null);
            addImplicitResolver(new Tag("tag:yaml.org,2002:null"), Pattern.compile("(~|null|Null|NULL)?"), null);
        }
    }
}
