package dev.heddle.requests.route;

import dev.heddle.requests.route.SourceCode.Span;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The routes that nested directives of Akka HTTP or Pekko HTTP declare. A value or method with routes gets the prefix
 * below which other code names it. Its routes are left out unless exactly one prefix is possible.
 */
final class DirectiveRoutes {
    private static final Pattern DEFINITION = Pattern.compile("\\b(?:val|def)\\s+(\\w+)|\\bRoute\\s+(\\w+)\\s*[=(]");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|object|trait|interface)\\s+(\\w+)");
    private static final Pattern WORD = Pattern.compile("\\b[a-zA-Z_]\\w*");
    private static final Pattern JOINS = Pattern.compile("^\\w*[rR]oute|^\\w+[^=]*:\\s*Route\\b|\\s~\\s|\\bconcat\\(");
    private static final Pattern REPLIES = Pattern.compile("\\b(complete\\w*|onSuccess|onComplete)\\b");
    private static final Pattern NO_PLAIN_REPLY = Pattern.compile("handleWebSocket|ServerSentEvent|getFrom");
    private static final Pattern NEEDS_VALUES = Pattern.compile("\\b(parameters?|headerValue\\w*|entity)\\s*\\(");
    /** Matches the receiver before a member's name, as in {@code Routes(system).}. The group is its name. */
    private static final Pattern RECEIVER =
            Pattern.compile("(\\w+)\\s*(?:\\((?:[^()]|\\([^()]*\\))*\\)\\s*)*(?:\\.|::)\\s*$");
    private static final int RECEIVER_LENGTH = 200;

    private final List<RouteFile> files = new ArrayList<>();
    /** The definitions that contain directives, or name other such definitions. */
    private final List<Definition> withRoutes = new ArrayList<>();
    private final IdentityHashMap<Definition, List<Use>> uses = new IdentityHashMap<>();
    private final IdentityHashMap<Definition, Optional<String>> prefixes = new IdentityHashMap<>();

    private record RouteFile(SourceCode source, List<RouteDirective> directives) {
        List<RouteDirective> around(Span span) {
            return directives.stream().filter(directive -> directive.scope().contains(span)).toList();
        }
    }

    /** @param body the code after the name */
    private record Definition(RouteFile file, String type, String name, Span body) {}

    /**
     * A place that names a definition.
     *
     * @param isCertain false if the name may belong to another definition
     */
    private record Use(Definition user, Span place, boolean isCertain) {}

    private DirectiveRoutes() {}

    static List<HttpRoute> in(List<SourceCode> sources) {
        DirectiveRoutes reader = new DirectiveRoutes();
        sources.forEach(source -> reader.files.add(new RouteFile(source, RouteDirective.in(source))));
        reader.findUses();
        List<Definition> hiding = reader.withRoutes.stream().filter(reader::hidesPrefix).toList();
        List<HttpRoute> routes = new ArrayList<>();
        for (Definition definition : reader.withRoutes) {
            Optional<String> prefix = reader.prefix(definition);
            // A hidden prefix may apply to the routes of any other definition.
            boolean mayLackPrefix = !hiding.isEmpty() && !hiding.contains(definition);
            if (prefix.isPresent() && !mayLackPrefix) {
                routes.addAll(reader.routes(definition, prefix.get()));
            }
        }
        return routes;
    }

    private void findUses() {
        List<Definition> all = files.stream().flatMap(file -> definitions(file).stream()).toList();
        for (Definition definition : all) {
            boolean hasPaths = directives(definition, all).stream().anyMatch(directive -> !directive.isMethod());
            if (hasPaths) {
                withRoutes.add(definition);
            }
        }
        // Each pass may add definitions that pass routes on, and the next pass finds their uses.
        int searchedCount = 0;
        while (searchedCount < withRoutes.size()) {
            searchedCount = withRoutes.size();
            uses.clear();
            Map<String, List<Definition>> byName = withRoutes.stream().collect(Collectors.groupingBy(Definition::name));
            all.forEach(user -> addUses(user, all, byName));
        }
    }

    private void addUses(Definition user, List<Definition> all, Map<String, List<Definition>> byName) {
        for (MatchResult word : user.file.source.find(WORD, user.body)) {
            Span place = new Span(word.start(), word.end());
            if (!byName.containsKey(word.group()) || !owns(user, place, all) || isDeclaration(user, place)) {
                continue;
            }
            // Below the end of a path, a name can add no routes with paths. It is usually a call of the service.
            if (user.file.around(place).stream().anyMatch(RouteDirective::endsPath)) {
                continue;
            }
            List<Definition> meant = candidates(user, place, byName.get(word.group()));
            meant.forEach(used -> uses.computeIfAbsent(used, any -> new ArrayList<>())
                    .add(new Use(user, place, meant.size() == 1)));
            if (!meant.isEmpty() && joinsRoutes(user) && !withRoutes.contains(user)) {
                withRoutes.add(user);
            }
        }
    }

    /** Returns true if a definition seems to pass routes on. A prefix around any other one counts as hidden. */
    private static boolean joinsRoutes(Definition user) {
        return JOINS.matcher(user.name + user.file.source.code(user.body)).find();
    }

    /** Returns true if a name belongs to a parameter or a local value, or is declared as one. */
    private static boolean isDeclaration(Definition user, Span place) {
        SourceCode source = user.file.source;
        if (codeBefore(source, place).matches("(?s).*\\b(val|def|Route)\\s+")) {
            return true;
        }
        // A single colon begins the name's type.
        return source.isNext(place.end(), ":") && !source.code().startsWith("::", source.skipBlanks(place.end()));
    }

    private static String codeBefore(SourceCode source, Span place) {
        return source.code(new Span(Math.max(0, place.start() - RECEIVER_LENGTH), place.start()));
    }

    /** Returns the definitions that a name may refer to, by the type of its receiver or by its file. */
    private static List<Definition> candidates(Definition user, Span place, List<Definition> named) {
        SourceCode source = user.file.source;
        List<Definition> others = named.stream().filter(other -> other != user).toList();
        Matcher receiver = RECEIVER.matcher(codeBefore(source, place));
        List<Definition> likely;
        if (receiver.find() && !receiver.group(1).equals("this")) {
            likely = others.stream().filter(other -> hasType(source, receiver.group(1), other.type)).toList();
        } else {
            likely = others.stream().filter(other -> other.file == user.file).toList();
        }
        return likely.isEmpty() ? others : likely;
    }

    private static boolean hasType(SourceCode source, String variable, String type) {
        return variable.equals(type) || Pattern.compile(
                "\\b%1$s\\s*(:|=\\s*(new\\s)?)\\s*%2$s\\b|\\b%2$s\\s+%1$s\\b".formatted(variable, type))
                .matcher(source.code()).find();
    }

    /** Returns true if a prefix applies to routes that are not named here, such as those in a parameter. */
    private boolean hidesPrefix(Definition definition) {
        return directives(definition, withRoutes).stream().filter(RouteDirective::isPrefix)
                .anyMatch(prefix -> !showsRoutes(definition, prefix));
    }

    /** Returns true if a directive contains another directive, the name of known routes, or a reply. */
    private boolean showsRoutes(Definition definition, RouteDirective directive) {
        if (!isInnermost(definition, directive) || hasUse(definition, directive.scope())) {
            return true;
        }
        String code = definition.file.source.code(directive.scope());
        return REPLIES.matcher(code).find() || NO_PLAIN_REPLY.matcher(code).find();
    }

    private boolean hasUse(Definition user, Span scope) {
        return withRoutes.stream().flatMap(used -> uses.getOrDefault(used, List.of()).stream())
                .anyMatch(use -> use.user.file == user.file && scope.contains(use.place));
    }

    /** Returns the path below which all uses put a definition, unless they differ or one is not certain. */
    private Optional<String> prefix(Definition definition) {
        if (prefixes.containsKey(definition)) {
            return prefixes.get(definition);
        }
        // This value ends a cycle, which methods with common names may seem to form.
        prefixes.put(definition, Optional.of(""));
        Set<Optional<String>> possible = new HashSet<>();
        for (Use use : uses.getOrDefault(definition, List.of())) {
            Optional<String> own = path(use.user.file.around(use.place));
            possible.add(prefix(use.user).flatMap(outer -> own.map(outer::concat))
                    .filter(path -> use.isCertain || path.isEmpty()));
        }
        if (!possible.isEmpty()) {
            prefixes.put(definition, possible.size() == 1 ? possible.iterator().next() : Optional.empty());
        }
        return prefixes.get(definition);
    }

    private List<HttpRoute> routes(Definition definition, String prefix) {
        List<HttpRoute> routes = new ArrayList<>();
        for (RouteDirective leaf : directives(definition, withRoutes)) {
            if (isInnermost(definition, leaf) && !hasUse(definition, leaf.scope())) {
                route(definition.file, leaf).ifPresent(route -> routes.add(route.below(prefix)));
            }
        }
        return routes;
    }

    private static Optional<HttpRoute> route(RouteFile file, RouteDirective leaf) {
        List<RouteDirective> chain = file.around(leaf.scope());
        String code = file.source.code(leaf.scope());
        Optional<String> method = chain.stream().filter(RouteDirective::isMethod)
                .map(directive -> directive.name().toUpperCase(Locale.ROOT)).findFirst();
        if (NO_PLAIN_REPLY.matcher(code).find() || chain.stream().allMatch(RouteDirective::isMethod)) {
            return Optional.empty();
        }
        boolean needsValues = NEEDS_VALUES.matcher(code).find();
        if (method.isEmpty() && (needsValues || !REPLIES.matcher(code).find())) {
            return Optional.empty();
        }
        String verb = method.orElse("GET");
        String query = verb.equals("GET") && needsValues ? "?{query}" : "";
        return path(chain).map(path -> new HttpRoute(verb, path + query));
    }

    private static Optional<String> path(List<RouteDirective> chain) {
        if (chain.stream().anyMatch(directive -> directive.path().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(chain.stream().map(directive -> directive.path().get()).collect(Collectors.joining()));
    }

    private static boolean isInnermost(Definition definition, RouteDirective directive) {
        return definition.file.directives.stream().noneMatch(
                other -> directive.scope().contains(other.scope()) && !other.scope().equals(directive.scope()));
    }

    private static List<RouteDirective> directives(Definition definition, List<Definition> all) {
        return definition.file.directives.stream().filter(directive -> owns(definition, directive.scope(), all))
                .toList();
    }

    /** Returns true if a definition is the innermost one around some code. */
    private static boolean owns(Definition definition, Span code, List<Definition> all) {
        return definition.body.contains(code) && all.stream().noneMatch(inner -> inner.file == definition.file
                && inner.body.start() > definition.body.start() && inner.body.contains(code));
    }

    /** Returns the values and methods of a file, except those within a directive. */
    private static List<Definition> definitions(RouteFile file) {
        SourceCode source = file.source;
        List<MatchResult> types = source.find(TYPE, source.all());
        List<Definition> definitions = new ArrayList<>();
        for (MatchResult type : types) {
            // An object's own statements may start the server.
            definitions.add(new Definition(file, type.group(1), "<" + type.group(1) + ">", body(source, type.end())));
        }
        for (MatchResult found : source.find(DEFINITION, source.all())) {
            int group = found.group(1) != null ? 1 : 2;
            String type = types.stream().filter(declared -> declared.start() < found.start())
                    .map(declared -> declared.group(1)).reduce("", (earlier, last) -> last);
            if (file.around(new Span(found.start(), found.end())).isEmpty()) {
                String name = found.group(group).equals("apply") ? type : found.group(group);
                definitions.add(new Definition(file, type, name, body(source, found.end(group))));
            }
        }
        return definitions;
    }

    /** Returns the code up to the end of the block, or the next statement that is not indented further. */
    private static Span body(SourceCode source, int start) {
        String line = source.code().substring(source.code().lastIndexOf('\n', start - 1) + 1, start);
        int indentation = line.length() - line.stripLeading().length();
        Span block = new Span(start, source.endOfBlock(start));
        Pattern statement = Pattern.compile("\\h{0," + indentation + "}[\\w@]");
        return source.split(block, '\n').stream().skip(1)
                .filter(next -> statement.matcher(source.code(next)).lookingAt()).findFirst()
                .map(next -> new Span(start, next.start())).orElse(block);
    }
}
