package dev.heddle.libraries.testcontainers;

import dev.heddle.harness.support.file.InputText;
import dev.heddle.harness.support.file.InputTextException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The variables that a Compose file can refer to. */
final class ComposeVariables {
    /** Matches each use of a dollar sign. The last alternative catches the forms that are not supported. */
    private static final Pattern REFERENCE = Pattern.compile("\\$(\\$|(?<bare>[a-zA-Z_]\\w*)"
            + "|\\{(?<braced>[a-zA-Z_]\\w*)((?<operator>:?-)(?<fallback>[^${}]*))?}|(?<other>.*))");
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?<name>\\w++)\\s*+=\\s*+(?<quote>['\"]?)(?<value>[^'\"$#\\\\\\s]*+)\\k<quote>(?:\\s++#.*)?");

    private final Map<String, String> values = new HashMap<>();

    /**
     * @param defaults the {@code .env} file, which need not exist
     * @param environment the environment of the Compose program, which overrides that file
     */
    ComposeVariables(Path defaults, Map<String, String> environment) {
        if (Files.isRegularFile(defaults)) {
            values.putAll(read(defaults));
        }
        values.putAll(environment);
    }

    /** Returns the variables in a file of {@code NAME=value} lines. */
    static Map<String, String> read(Path file) {
        List<String> lines;
        try {
            lines = InputText.read(file, ComposeValue.MAX_MEBIBYTES).lines().toList();
        } catch (InputTextException e) {
            throw ComposeValue.unsupported("an unreadable file (" + e.getMessage() + ")");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> variables = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            Matcher assignment = ASSIGNMENT.matcher(line);
            if (assignment.matches()) {
                variables.put(assignment.group("name"), assignment.group("value"));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw ComposeValue.unsupported("the syntax in line " + (i + 1) + " of " + file.getFileName());
            }
        }
        return variables;
    }

    Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    String expand(String text) {
        Matcher reference = REFERENCE.matcher(text);
        return reference.replaceAll(current -> Matcher.quoteReplacement(valueOf(reference)));
    }

    private String valueOf(Matcher reference) {
        if (reference.group("other") != null) {
            throw ComposeValue.unsupported("the substitution '" + reference.group() + "'");
        }
        if (reference.group().equals("$$")) {
            return "$";
        }
        String value = values.get(Objects.requireNonNullElse(reference.group("bare"), reference.group("braced")));
        boolean emptyCountsAsMissing = ":-".equals(reference.group("operator"));
        boolean missing = value == null || (emptyCountsAsMissing && value.isEmpty());
        return missing ? Objects.requireNonNullElse(reference.group("fallback"), "") : value;
    }
}
