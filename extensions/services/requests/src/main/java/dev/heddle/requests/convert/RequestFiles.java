package dev.heddle.requests.convert;

import dev.heddle.requests.draft.DraftMessage;
import dev.heddle.requests.draft.DraftRequest;
import dev.heddle.requests.draft.Placeholders;
import dev.heddle.requests.draft.RequestDraft;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Joins the request files of IntelliJ and VS Code. Unlike Heddle's parser, it accepts any line. */
public final class RequestFiles {
    private static final Pattern SEPARATOR = Pattern.compile("(?m)^(?=###)");
    private static final Pattern VARIABLE = Pattern.compile("@([\\w.-]+)\\s*=\\s*(.*)");
    private static final Pattern COMMENT = Pattern.compile("(?:#+|//)\\s*(.*)");
    private static final Pattern REQUEST_LINE = Pattern.compile("(?:([A-Z]+)\\s+)?(.*?)(?:\\s+HTTP/[\\d.]+)?$");
    /** Matches a script before or after a request. The groups are the direction and the code. */
    private static final Pattern SCRIPT = Pattern.compile("(?ms)^([<>])\\h*\\{%(.*?)%}");
    /** Matches the lines that name a script's file, a saved reply, or a file for the reply. */
    private static final Pattern OUTPUT = Pattern.compile("(?m)^(>>?!?|<>)\\h+\\S.*");
    private static final Pattern HOST = Pattern.compile("(?i)host:\\s*(.*)");
    private static final Pattern INCLUDED_BODY = Pattern.compile("<@?\\h+(\\S+)");

    private final Map<String, String> variables = new LinkedHashMap<>();
    /** The new names of the variables that the current file has defined again, with another value. */
    private final Map<String, String> renamed = new HashMap<>();
    private final List<DraftRequest> requests = new ArrayList<>();

    /**
     * A request file.
     *
     * @param environment the values from the environment file beside it
     * @param neighbors returns the text of a file that it names
     */
    public record Original(String name, String text, Map<String, String> environment,
            Function<String, Optional<String>> neighbors) {}

    private RequestFiles() {}

    public static RequestDraft join(List<Original> files) {
        RequestFiles joined = new RequestFiles();
        for (Original file : files) {
            joined.renamed.clear();
            file.environment.forEach(joined.variables::putIfAbsent);
            for (String block : SEPARATOR.split(file.text)) {
                joined.add(block, file);
            }
        }
        String names = String.join(", ", files.stream().map(Original::name).toList());
        return new RequestDraft(names, joined.variables, joined.requests);
    }

    private void add(String block, Original file) {
        StringBuilder handlers = new StringBuilder();
        SCRIPT.matcher(block).results().filter(script -> script.group(1).equals(">"))
                .forEach(script -> handlers.append(script.group(2)).append('\n'));
        List<String> lines = OUTPUT.matcher(SCRIPT.matcher(block).replaceAll("")).replaceAll("").lines().toList();
        List<String> comments = new ArrayList<>();
        if (!block.startsWith("###")) {
            // The first comment is the title, which only a separator line can give.
            comments.add("");
        }
        for (int i = 0; i < lines.size(); i++) {
            Matcher variable = VARIABLE.matcher(lines.get(i).strip());
            Matcher comment = COMMENT.matcher(lines.get(i).strip());
            if (lines.get(i).strip().matches("@name\\s.*") && !variable.matches()) {
                comments.add(lines.get(i).strip());
            } else if (variable.matches()) {
                define(variable.group(1), variable.group(2));
            } else if (comment.matches()) {
                comments.add(comment.group(1));
            } else if (!lines.get(i).isBlank()) {
                ScriptCaptures script = ScriptCaptures.of(handlers.toString());
                script.untranslated()
                        .forEach(name -> comments.add("In " + file.name + ", a script sets " + name + "."));
                requests.add(new DraftRequest(comments,
                        message(lines.stream().skip(i).map(this::withNewNames).toList(), file),
                        script.captures(), Optional.empty()));
                return;
            }
        }
    }

    /** Defines a variable. All definitions move to the top, so each value needs a name of its own. */
    private void define(String name, String written) {
        String value = withNewNames(written);
        String free = name;
        for (int number = 2; !variables.getOrDefault(free, value).equals(value); number++) {
            free = name + "_" + number;
        }
        variables.put(free, value);
        renamed.put(name, free);
    }

    private String withNewNames(String text) {
        return Placeholders.ANY.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                Placeholders.of(renamed.getOrDefault(found.group(1), found.group(1)))));
    }

    private DraftMessage message(List<String> lines, Original file) {
        StringBuilder first = new StringBuilder(lines.get(0).strip());
        List<String> headers = new ArrayList<>();
        int next = 1;
        for (; next < lines.size() && !lines.get(next).isBlank(); next++) {
            String line = lines.get(next).strip();
            if (COMMENT.matcher(line).matches()) {
                continue;
            }
            if (headers.isEmpty() && line.matches("[?&/].*")) {
                first.append(line);
            } else {
                headers.add(line);
            }
        }
        MatchResult request = REQUEST_LINE.matcher(first).results().findFirst().orElseThrow();
        String target = withHost(request.group(2), headers);
        headers.removeIf(HOST.asMatchPredicate());
        return new DraftMessage(Optional.ofNullable(request.group(1)).orElse("GET"), target, headers,
                body(lines.subList(next, lines.size()), file));
    }

    /** Returns a target with the host from the header {@code Host}, if the target is only a path. */
    private static String withHost(String target, List<String> headers) {
        if (!target.startsWith("/")) {
            return target;
        }
        return headers.stream().map(HOST::matcher).filter(Matcher::matches).map(host -> host.group(1) + target)
                .findFirst().orElse(target);
    }

    private String body(List<String> lines, Original file) {
        List<String> body = new ArrayList<>();
        for (String line : lines) {
            // In VS Code, the variables that name a reply's values often follow its request.
            Matcher variable = VARIABLE.matcher(line);
            Matcher included = INCLUDED_BODY.matcher(line.strip());
            if (variable.matches()) {
                define(variable.group(1), variable.group(2));
            } else if (included.matches()) {
                body.add(file.neighbors.apply(included.group(1)).orElse(line));
            } else if (!COMMENT.matcher(line).matches()) {
                body.add(line);
            }
        }
        return String.join("\n", body).strip();
    }
}
