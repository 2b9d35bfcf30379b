package dev.heddle.requests.route;

import dev.heddle.requests.route.SourceCode.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The routes that the annotations of Spring and JAX-RS declare. */
final class AnnotatedRoutes {
    private static final Pattern ANNOTATION = Pattern.compile("@([\\w.]+)");
    private static final Pattern TYPE = Pattern.compile("(?<![\\w.:])(class|interface|object|record)\\s+\\w+");
    private static final Pattern DECLARATION_END = Pattern.compile("[({;=]");
    private static final Pattern SPRING = Pattern.compile("(Get|Post|Put|Patch|Delete|Request)Mapping");
    private static final Pattern VERB = Pattern.compile("\\b(GET|POST|PUT|PATCH|DELETE)\\b");
    private static final Pattern NAMED_ARGUMENT = Pattern.compile("(?s)(\\w+)\\s*=\\s*(.*)");
    private static final Pattern FIRST_OF_ARRAY =
            Pattern.compile("(?s)(?:[{\\[]|Array\\(|arrayOf\\()\\s*(\"[^\"]*\"|[\\w.]+)\\s*[,}\\])].*");
    private static final Pattern CONSTANT = Pattern.compile("\\b([A-Z][A-Z\\d_]*)\\s*=\\s*\"([^\"\\\\]*)\"\\h*[;\r\n]");

    /** The values of the string constants, by their simple names. A name with several values has none. */
    private final Map<String, Optional<String>> constants = new LinkedHashMap<>();
    private Optional<String> applicationPath = Optional.of("");

    /**
     * A type or member with annotations.
     *
     * @param annotations the arguments of each annotation, by their names
     * @param head the code between the annotations and the first bracket
     */
    private record Declaration(Map<String, Map<String, String>> annotations, Span head) {
        boolean has(String annotation) {
            return annotations.containsKey(annotation);
        }
    }

    private AnnotatedRoutes() {}

    static List<HttpRoute> in(List<SourceCode> sources) {
        AnnotatedRoutes reader = new AnnotatedRoutes();
        for (SourceCode source : sources) {
            CONSTANT.matcher(source.text()).results().forEach(found -> reader.constants.merge(found.group(1),
                    Optional.of(found.group(2)), (one, other) -> one.equals(other) ? one : Optional.empty()));
        }
        sources.stream().flatMap(source -> declarations(source, source.all()).stream())
                .filter(type -> type.has("ApplicationPath"))
                .forEach(type -> reader.applicationPath = reader.path(type, "ApplicationPath"));
        return sources.stream().flatMap(source -> reader.routes(source).stream()).toList();
    }

    private List<HttpRoute> routes(SourceCode source) {
        List<HttpRoute> routes = new ArrayList<>();
        for (Declaration type : declarations(source, source.all())) {
            List<MatchResult> keyword = source.find(TYPE, type.head);
            int brace = source.code().indexOf('{', type.head.end());
            // The annotations of an interface may describe a client, or a controller with a prefix of its own.
            if (keyword.isEmpty() || keyword.get(0).group(1).equals("interface") || brace < 0) {
                continue;
            }
            for (Declaration method : declarations(source, source.inside(brace))) {
                if (type.has("RestController") || type.has("Controller")) {
                    springRoute(source, type, method).ifPresent(routes::add);
                } else if (type.has("Path")) {
                    jaxRsRoute(source, type, method).ifPresent(routes::add);
                }
            }
        }
        return routes;
    }

    private Optional<HttpRoute> springRoute(SourceCode source, Declaration type, Declaration method) {
        Optional<String> mapping = method.annotations.keySet().stream().filter(SPRING.asMatchPredicate()).findFirst();
        if (mapping.isEmpty() || isStream(method) || source.code(method.head).contains("SseEmitter")) {
            return Optional.empty();
        }
        String declared = mapping.get().replace("Mapping", " ").toUpperCase(Locale.ROOT)
                + method.annotations.get(mapping.get()).getOrDefault("method", "");
        String verb = VERB.matcher(declared).results().map(MatchResult::group).findFirst().orElse("GET");
        Optional<String> path = joinPaths(path(type, "RequestMapping"), path(method, mapping.get()));
        return path.map(certain -> withParameters(source, method, verb, certain));
    }

    /** Returns the path of a method within its class's path, if both are certain. */
    private static Optional<String> joinPaths(Optional<String> ofType, Optional<String> ofMethod) {
        if (ofType.isEmpty() || ofMethod.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(HttpRoute.join(ofType.get(), ofMethod.get()));
    }

    private Optional<HttpRoute> jaxRsRoute(SourceCode source, Declaration type, Declaration method) {
        Optional<String> verb = method.annotations.keySet().stream().filter(VERB.asMatchPredicate()).findFirst();
        if (verb.isEmpty() || isStream(method) || applicationPath.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> path = joinPaths(path(type, "Path"), path(method, "Path"));
        return path.map(certain -> withParameters(source, method, verb.get(), certain).below(applicationPath.get()));
    }

    private static boolean isStream(Declaration method) {
        return method.annotations.toString().matches("(?s).*(EVENT_STREAM|event-stream|SERVER_SENT_EVENTS).*");
    }

    private HttpRoute withParameters(SourceCode source, Declaration method, String verb, String path) {
        List<String> query = new ArrayList<>();
        List<String> headers = new ArrayList<>();
        for (Declaration parameter : declarations(source, source.inside(method.head.end()))) {
            requiredName(source, parameter, "RequestParam").ifPresent(name -> query.add(name + "={" + name + "}"));
            requiredName(source, parameter, "RequestHeader").ifPresent(headers::add);
        }
        String plain = path.replaceAll("\\{(\\w+)\\s*:(?:[^{}]|\\{[^}]*})*}", "{$1}").replaceAll("\\*+", "{path}");
        String target = query.isEmpty() ? plain : plain + "?" + String.join("&", query);
        return new HttpRoute(verb, target, headers);
    }

    private Optional<String> requiredName(SourceCode source, Declaration parameter, String annotation) {
        if (!parameter.has(annotation)) {
            return Optional.empty();
        }
        Map<String, String> arguments = parameter.annotations.get(annotation);
        String declaration = source.code(parameter.head).replaceAll("<.*?>", "<>").split("[,)]", -1)[0].strip();
        if (arguments.containsKey("defaultValue") || arguments.getOrDefault("required", "").equals("false")) {
            return Optional.empty();
        }
        if (declaration.matches(".*(Optional<|Map<|\\?).*")) {
            return Optional.empty();
        }
        String variable = declaration.replaceAll("(?s):.*", "").replaceAll("(?s).*\\s", "");
        return Optional.of(value(arguments.getOrDefault("value", arguments.getOrDefault("name", "")))
                .filter(name -> !name.isEmpty()).orElse(variable));
    }

    /** Returns the path of an annotation, which is empty if it has none, unless the path is not certain. */
    private Optional<String> path(Declaration declaration, String annotation) {
        Map<String, String> arguments = declaration.annotations.getOrDefault(annotation, Map.of());
        return value(arguments.getOrDefault("value", arguments.getOrDefault("path", "")))
                .filter(path -> !path.contains("$"));
    }

    /** Evaluates a concatenation of strings and constants. */
    private Optional<String> value(String expression) {
        Matcher array = FIRST_OF_ARRAY.matcher(expression);
        String single = array.matches() ? array.group(1) : expression;
        Optional<String> whole = SourceCode.literal(single);
        if (single.isEmpty() || whole.isPresent()) {
            return Optional.of(whole.orElse(""));
        }
        StringBuilder value = new StringBuilder();
        for (String term : single.split("\\s*\\+\\s*")) {
            Optional<String> part = SourceCode.literal(term)
                    .or(() -> constants.getOrDefault(term.replaceAll(".*\\.", ""), Optional.empty()));
            if (part.isEmpty()) {
                return Optional.empty();
            }
            value.append(part.get());
        }
        return Optional.of(value.toString());
    }

    private static List<Declaration> declarations(SourceCode source, Span span) {
        List<Declaration> declarations = new ArrayList<>();
        Map<String, Map<String, String>> annotations = new LinkedHashMap<>();
        int position = span.start();
        for (MatchResult annotation : source.find(ANNOTATION, span)) {
            if (annotation.start() < position) {
                continue;
            }
            String name = annotation.group(1).replaceAll(".*\\.", "");
            position = annotation.end();
            annotations.put(name, Map.of());
            if (source.isNext(position, "(")) {
                Span arguments = source.inside(position);
                annotations.put(name, arguments(source, arguments));
                position = Math.min(arguments.end() + 1, span.end());
            }
            if (!source.isNext(position, "@")) {
                Matcher end = DECLARATION_END.matcher(source.code()).region(position, span.end());
                Span head = new Span(position, end.find() ? end.start() : span.end());
                declarations.add(new Declaration(annotations, head));
                annotations = new LinkedHashMap<>();
            }
        }
        return declarations;
    }

    private static Map<String, String> arguments(SourceCode source, Span list) {
        Map<String, String> arguments = new LinkedHashMap<>();
        for (Span argument : source.split(list, ',')) {
            Matcher named = NAMED_ARGUMENT.matcher(source.text(argument));
            if (named.matches()) {
                arguments.put(named.group(1), named.group(2));
            } else {
                arguments.putIfAbsent("value", source.text(argument));
            }
        }
        return arguments;
    }
}
