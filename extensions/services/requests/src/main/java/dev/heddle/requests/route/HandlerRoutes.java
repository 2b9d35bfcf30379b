package dev.heddle.requests.route;

import dev.heddle.requests.route.SourceCode.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The routes for which Javalin, Spark or the JDK's server get a handler, as in {@code app.get("/a", handler)}. */
final class HandlerRoutes {
    private static final Pattern LIBRARY = Pattern.compile("import\\s+(static\\s+)?(io\\.javalin|spark)\\.");
    private static final Pattern VERB = Pattern.compile("(\\.\\s*)?\\b(get|post|put|patch|delete)(?=\\s*\\()");
    private static final Pattern GROUP = Pattern.compile("(?:(?<![\\w.])|ApiBuilder\\.|Spark\\.)path(?=\\s*\\()");
    private static final Pattern CONTEXT = Pattern.compile("\\.createContext(?=\\s*\\()");

    private HandlerRoutes() {}

    static boolean usesLibrary(SourceCode source) {
        return LIBRARY.matcher(source.code()).find();
    }

    static List<HttpRoute> in(List<SourceCode> sources) {
        List<HttpRoute> routes = new ArrayList<>();
        List<SourceCode> users = sources.stream().filter(HandlerRoutes::usesLibrary).toList();
        // A group without routes of its own calls other code, whose routes then have the group's prefix.
        boolean hasHiddenPrefix = users.stream().anyMatch(HandlerRoutes::hasGroupWithoutRoutes);
        for (SourceCode source : users) {
            for (MatchResult verb : source.find(VERB, source.all())) {
                route(source, verb, hasHiddenPrefix).ifPresent(routes::add);
            }
        }
        for (SourceCode source : sources) {
            for (MatchResult call : source.find(CONTEXT, source.all())) {
                firstString(source, source.inside(call.end())).filter(path -> path.startsWith("/"))
                        .ifPresent(path -> routes.add(HttpRoute.withUnknownMethod(path)));
            }
        }
        return routes;
    }

    private static boolean hasGroupWithoutRoutes(SourceCode source) {
        return groups(source).stream().anyMatch(group -> source.find(VERB, group).isEmpty());
    }

    private static Optional<HttpRoute> route(SourceCode source, MatchResult verb, boolean hasHiddenPrefix) {
        Span arguments = source.inside(verb.end());
        List<Span> around = groups(source).stream().filter(group -> group.contains(verb.start())).toList();
        boolean hasReceiver = verb.group(1) != null;
        boolean hasHandler = source.split(arguments, ',').size() > 1 || source.isNext(arguments.end() + 1, "{");
        Optional<String> ownPath = hasHandler ? firstString(source, arguments) : Optional.empty();
        if (hasReceiver && !ownPath.orElse("").startsWith("/")) {
            // Maps and clients have methods with the same names.
            return Optional.empty();
        }
        if (!hasReceiver && around.isEmpty() && (hasHiddenPrefix || ownPath.isEmpty())) {
            return Optional.empty();
        }
        boolean beginsWithHandler = source.code(arguments).matches("(?s)[^,]*(::|->).*");
        if (ownPath.isEmpty() && !beginsWithHandler) {
            return Optional.empty();
        }
        String path = "";
        for (Span group : around) {
            Optional<String> prefix = firstString(source, group);
            if (prefix.isEmpty()) {
                return Optional.empty();
            }
            path = HttpRoute.join(path, prefix.get());
        }
        String target = HttpRoute.join(path, ownPath.orElse("")).replaceAll(":(\\w+)|<(\\w+)>", "{$1$2}");
        return Optional.of(new HttpRoute(verb.group(2).toUpperCase(Locale.ROOT), target.replace("*", "{path}")));
    }

    /** Returns the arguments of each call of {@code path}, with Kotlin's trailing lambda. */
    private static List<Span> groups(SourceCode source) {
        return source.find(GROUP, source.all()).stream().map(call -> source.inside(call.end()))
                .map(arguments -> source.isNext(arguments.end() + 1, "{")
                        ? new Span(arguments.start(), source.inside(arguments.end() + 1).end()) : arguments)
                .toList();
    }

    private static Optional<String> firstString(SourceCode source, Span call) {
        Span arguments = new Span(call.start(), source.endOfBlock(call.start()));
        return SourceCode.literal(source.text(source.split(arguments, ',').get(0)));
    }
}
