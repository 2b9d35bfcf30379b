package dev.heddle.requests.httpfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The variables that are defined outside of a request file. A nearer file overrides a farther one, and a private file
 * overrides the public one beside it.
 */
final class EnvironmentFiles {
    private static final String PUBLIC_FILE = "http-client.env.json";
    private static final String PRIVATE_FILE = "http-client.private.env.json";
    private static final String SETTINGS_FILE = ".vscode/settings.json";
    private static final String SETTINGS_KEY = "rest-client.environmentVariables";
    private static final String SHARED = "$shared";
    private static final List<String> DEFAULT_NAMES = List.of("dev", "development", "local", "default", "test");
    private static final Pattern DOTENV_LINE = Pattern.compile("(?s)(?:export\\s++)?(?<name>[\\w.-]++)\\s*+="
            + "(?:\\s*+(?<quote>[\"'])(?<quoted>.*?)\\k<quote>|(?<bare>|.*?\\S))(?:\\s++#.*)?");

    /** The value of a variable. A private value comes from a place that is kept out of version control. */
    record EnvironmentValue(String text, boolean isPrivate) {}

    private record FileProblem(String problem, String fix) {}

    private final FileSource source;
    private final SortedMap<String, Map<String, EnvironmentValue>> environments = new TreeMap<>();
    /** The variables of each {@code .env} file that was needed, by its path. */
    private final Map<String, Map<String, String>> dotenvFiles = new TreeMap<>();
    private final List<FileProblem> problems = new ArrayList<>();
    private final Optional<String> selected;

    EnvironmentFiles(String fileName, FileSource source, Optional<String> requested) {
        this.source = source;
        for (String directory : source.directories()) {
            readJson(directory + SETTINGS_FILE).map(settings -> settings.get(SETTINGS_KEY))
                    .ifPresent(all -> addEnvironments(all, false));
            readJson(directory + PUBLIC_FILE).ifPresent(all -> addEnvironments(all, false));
            readJson(directory + PRIVATE_FILE).ifPresent(all -> addEnvironments(all, true));
        }
        selected = requested.or(this::defaultName);
        if (requested.isPresent() && !exists(requested.get())) {
            FileLine start = new FileLine(fileName, 1, "");
            requireWellFormed(start);
            throw start.error("unknown environment '" + requested.get() + "'",
                    names().isEmpty() ? "define it in " + PUBLIC_FILE : "use one of " + String.join(", ", names()));
        }
    }

    /** Returns a variable of the selected environment, or else a shared one. */
    Optional<EnvironmentValue> variable(String name, FileLine use) {
        requireWellFormed(use);
        if (selected.isEmpty() && names().stream().anyMatch(environment -> in(environment, name).isPresent())) {
            throw use.error("the variable '" + name + "' depends on the environment",
                    "name one of " + String.join(", ", names()) + ", as in .requests(file, \"" + names().get(0)
                            + "\")");
        }
        return selected.flatMap(environment -> in(environment, name)).or(() -> shared(name));
    }

    Optional<EnvironmentValue> shared(String name) {
        return in(SHARED, name);
    }

    /** Returns a variable from the nearest {@code .env} file that has it. */
    Optional<String> dotenv(String name) {
        List<String> files = Stream.concat(Stream.of(".env"), selected.stream().map(each -> ".env." + each)).toList();
        return source.directories().stream().flatMap(directory -> files.stream().map(file -> directory + file))
                .flatMap(path -> Stream.ofNullable(dotenvFiles.computeIfAbsent(path, this::readDotenv).get(name)))
                .reduce((farther, nearer) -> nearer);
    }

    /** Returns the variables of a file. Other lines are skipped, because the file also serves other programs. */
    private Map<String, String> readDotenv(String path) {
        Map<String, String> variables = new TreeMap<>();
        source.text(path, path).orElse("").lines().map(String::strip).map(DOTENV_LINE::matcher).filter(Matcher::matches)
                .forEach(line -> variables.put(line.group("name"), valueOf(line)));
        return variables;
    }

    private static String valueOf(Matcher line) {
        return line.group("quote") != null ? line.group("quoted") : line.group("bare").strip();
    }

    private Optional<EnvironmentValue> in(String environment, String name) {
        return Optional.ofNullable(environments.getOrDefault(environment, Map.of()).get(name));
    }

    private boolean exists(String environment) {
        return environments.containsKey(environment) || source.directories().stream()
                .map(directory -> directory + ".env." + environment)
                .anyMatch(path -> source.text(path, path).isPresent());
    }

    private List<String> names() {
        return environments.keySet().stream().filter(name -> !name.equals(SHARED)).toList();
    }

    private Optional<String> defaultName() {
        if (names().size() == 1) {
            return Optional.of(names().get(0));
        }
        return DEFAULT_NAMES.stream().flatMap(usual -> names().stream().filter(usual::equalsIgnoreCase)).findFirst();
    }

    /** Reports a malformed file. This is left until a variable is needed, because the file may be unrelated. */
    private void requireWellFormed(FileLine use) {
        if (!problems.isEmpty()) {
            throw use.error(problems.getFirst().problem(), problems.getFirst().fix());
        }
    }

    private Optional<Map<?, ?>> readJson(String path) {
        String text;
        try {
            text = source.text(path, path).orElse("");
        } catch (IllegalArgumentException unreadable) {
            problems.add(new FileProblem("cannot read an environment file", unreadable.getMessage()));
            return Optional.empty();
        }
        if (JsonText.parseSettings(text).orElse("") instanceof Map<?, ?> members) {
            return Optional.of(members);
        }
        boolean hasVariables = path.endsWith(SETTINGS_FILE) ? text.contains(SETTINGS_KEY) : !text.isBlank();
        if (hasVariables) {
            problems.add(new FileProblem("the environment file '" + path + "' is not a JSON object",
                    "correct its syntax, and nest at most 255 levels"));
        }
        return Optional.empty();
    }

    private void addEnvironments(Object all, boolean isPrivate) {
        if (!(all instanceof Map<?, ?> byName)) {
            return;
        }
        byName.forEach((environment, content) -> {
            if (content instanceof Map<?, ?> members) {
                Map<String, EnvironmentValue> variables =
                        environments.computeIfAbsent(environment.toString(), first -> new TreeMap<>());
                members.forEach((name, value) -> add(variables, name.toString(), value, isPrivate));
            }
        });
    }

    /** Adds a value, and its parts under names such as {@code users[0].name}. */
    private static void add(Map<String, EnvironmentValue> variables, String name, Object value, boolean isPrivate) {
        variables.put(name, new EnvironmentValue(JsonText.plain(value), isPrivate));
        if (value instanceof Map<?, ?> members) {
            members.forEach((key, member) -> add(variables, name + "." + key, member, isPrivate));
        }
        if (value instanceof List<?> items) {
            for (int i = 0; i < items.size(); i++) {
                add(variables, name + "[" + i + "]", items.get(i), isPrivate);
            }
        }
    }
}
