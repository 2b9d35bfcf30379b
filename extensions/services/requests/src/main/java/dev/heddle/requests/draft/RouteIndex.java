package dev.heddle.requests.draft;

import dev.heddle.requests.route.HttpRoute;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A service's routes, indexed by the ends of their paths. It finds the prefixes with which a request has a route. */
public final class RouteIndex {
    /** The key of a segment that accepts any value. No other key has a brace. */
    private static final String ANY = "{";

    private final List<HttpRoute> routes;
    private final Set<String> prefixes = new LinkedHashSet<>();
    /** The root of a tree, whose first level has the methods. */
    private final Ending root = new Ending();

    /** The last segments of some routes. */
    private static final class Ending {
        private final Map<String, Ending> next = new HashMap<>();
        /** The parts of these routes that come before those segments. */
        private final Set<String> prefixes = new HashSet<>();

        Ending followedBy(String key) {
            return next.computeIfAbsent(key, _ -> new Ending());
        }
    }

    public RouteIndex(List<HttpRoute> routes) {
        this.routes = routes;
        for (HttpRoute route : routes) {
            UrlPath path = UrlPath.of(route.target());
            for (int size = 0; size < path.size(); size++) {
                add(route.method(), path.first(size), path.withoutFirst(size));
            }
        }
    }

    private void add(String method, UrlPath prefix, UrlPath rest) {
        if (!prefix.hasValues()) {
            prefixes.add(prefix.text());
        }
        // A prefix alone must not make a request fit, as /users + /{id} would.
        if (rest.segments().stream().allMatch(UrlPath::isValue)) {
            return;
        }
        Ending ending = root.followedBy(method);
        for (String segment : rest.segments()) {
            ending = ending.followedBy(segment.contains(ANY) ? ANY : segment);
        }
        ending.prefixes.add(prefix.text());
    }

    public List<HttpRoute> all() {
        return routes;
    }

    /** Returns the constant beginnings of the routes' paths, in the order of the routes. */
    Set<String> prefixes() {
        return prefixes;
    }

    /** Returns true if a request has a route once a prefix is put before its path. */
    boolean accepts(String prefix, DraftMessage request) {
        return endingsOf(request).stream().anyMatch(ending -> ending.prefixes.contains(prefix));
    }

    /** Returns the number of requests that have a route, for each prefix with which any has one. */
    Map<String, Long> countByPrefix(List<DraftMessage> requests) {
        Map<String, Long> counts = new HashMap<>();
        requests.stream().collect(Collectors.groupingBy(this::endingsOf, Collectors.counting()))
                .forEach((endings, count) -> endings.stream().flatMap(ending -> ending.prefixes.stream()).distinct()
                        .forEach(prefix -> counts.merge(prefix, count, Long::sum)));
        return counts;
    }

    private List<Ending> endingsOf(DraftMessage request) {
        List<Ending> endings = Stream.ofNullable(root.next.get(request.method())).toList();
        for (String segment : request.path().segments()) {
            endings = endings.stream().flatMap(ending -> Stream.of(ending.next.get(segment), ending.next.get(ANY)))
                    .filter(Objects::nonNull).distinct().toList();
        }
        return endings;
    }
}
