package dev.heddle.requests.route;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The routes of a Play application. */
final class PlayRoutes {
    private static final Pattern ROUTE =
            Pattern.compile("(GET|POST|PUT|PATCH|DELETE)\\h+(/\\S*)\\h+@?([\\w.`]+)\\h*(?:\\((.*)\\))?");
    private static final Pattern INCLUDE = Pattern.compile("->\\h+(/\\S*)\\h+(\\S+)");
    private static final Pattern PARAMETER = Pattern.compile("[:*](\\w+)|\\$(\\w+)<[^>]*>");
    /** Matches a parameter of an action that has no default, and is not optional. */
    private static final Pattern REQUIRED =
            Pattern.compile("\\h*(\\w+)\\h*(:(?!.*(Option|List|Seq|Request))[^=]*)?");
    private static final Pattern INTERPOLATED =
            Pattern.compile("case\\s+(GET|POST|PUT|PATCH|DELETE)\\(\\s*p\"(/[^\"]*)\"([^\\n]*)");

    private final Map<String, String> files;
    private final List<SourceCode> sources;
    /** The files that are being read. */
    private final Set<String> open = new HashSet<>();

    /** @param files the contents of the routes files, by their names */
    PlayRoutes(Map<String, String> files, List<SourceCode> sources) {
        this.files = files;
        this.sources = sources;
    }

    /** @param router the class of the application's router, such as {@code router.Routes} or {@code shop.Routes} */
    List<HttpRoute> all(String router) {
        List<HttpRoute> declared = ofRouter(router);
        if (!declared.isEmpty() || sources.stream().anyMatch(source -> source.code().contains("withPrefix"))) {
            return declared;
        }
        // An application loader builds the router, and gives no part of it a prefix.
        return sources.stream().flatMap(source -> interpolated(source).stream()).toList();
    }

    private List<HttpRoute> ofRouter(String router) {
        String name = router.equals("router.Routes") ? "routes" : router.replaceAll("\\.Routes$", ".routes");
        if (!files.containsKey(name)) {
            return router.endsWith(".Routes") ? List.of() : interpolated(router);
        }
        if (!open.add(name)) {
            return List.of();
        }
        List<HttpRoute> routes = new ArrayList<>();
        for (String line : files.get(name).lines().map(String::strip).toList()) {
            Matcher include = INCLUDE.matcher(line);
            Matcher route = ROUTE.matcher(line);
            if (include.matches()) {
                ofRouter(include.group(2)).forEach(inner -> routes.add(below(include.group(1), inner)));
            } else if (route.matches() && !route.group(3).matches(".*Assets.*|.*\\.(ws|\\w*[sS]ocket)")) {
                routes.add(new HttpRoute(route.group(1), target(route)));
            }
        }
        open.remove(name);
        return routes;
    }

    /** Returns an included route. The root of an included router is the prefix itself. */
    private static HttpRoute below(String prefix, HttpRoute inner) {
        return new HttpRoute(inner.method(), inner.target().replaceFirst("^/(?=\\?|$)", "")).below(prefix);
    }

    private static String target(Matcher route) {
        String path = PARAMETER.matcher(route.group(2)).replaceAll("{$1$2}");
        String query = Stream.ofNullable(route.group(4)).flatMap(list -> Stream.of(list.split(",")))
                .map(REQUIRED::matcher).filter(Matcher::matches).map(parameter -> parameter.group(1))
                .filter(name -> !path.contains("{" + name + "}")).map(name -> name + "={" + name + "}")
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? path : path + "?" + query;
    }

    /** Returns the routes that a router class declares with Play's string interpolation. */
    private List<HttpRoute> interpolated(String router) {
        Pattern declaration =
                Pattern.compile("\\b(class|object)\\s+" + Pattern.quote(router.replaceAll(".*\\.", "")) + "\\b");
        return sources.stream().filter(source -> declaration.matcher(source.code()).find())
                .flatMap(source -> interpolated(source).stream()).toList();
    }

    private static List<HttpRoute> interpolated(SourceCode source) {
        List<HttpRoute> routes = new ArrayList<>();
        for (MatchResult found : INTERPOLATED.matcher(source.text()).results().toList()) {
            boolean isComment = !source.code().startsWith("case", found.start());
            String path = found.group(2).replaceAll("\\$\\{(?:\\w+\\()?(\\w+)\\)?}|\\$(\\w+)\\*?", "{$1$2}");
            String query = found.group(3).contains("q\"") ? "?{query}" : "";
            if (!isComment) {
                routes.add(new HttpRoute(found.group(1), path + query));
            }
        }
        return routes;
    }
}
