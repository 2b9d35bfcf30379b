package dev.heddle.requests.draft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The HTTP server of the service. Other people's requests go to a deployment, perhaps through a gateway, and are
 * redirected to this server.
 *
 * @param port the port that the configuration sets
 * @param defaultPort the framework's port, which a profile or an option may replace on the author's machine
 * @param contextPath the prefix of all paths, or an empty string
 * @param routes the routes that are certain, with the context path
 */
public record OwnServer(Optional<String> port, Optional<String> defaultPort, String contextPath,
        RouteIndex routes) {
    /** Matches a URL. The host includes its port. */
    private static final Pattern URL = Pattern.compile(
            "(?s)(?:[\\w{}]+://)?(?<host>\\{\\{[^}]*}}(?=[a-zA-Z])|[^/?]*)(?<rest>.*)");
    /** Matches a host on the author's machine. The group is the port. */
    private static final Pattern LOCAL_HOST =
            Pattern.compile("(?:localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0):(\\d+)");
    private static final int MAX_REMOVED_SEGMENTS = 2;
    private static final int MAX_NESTED_VARIABLES = 5;
    private static final int MAX_EXPANDED_LENGTH = 2_000;

    /** A change of all paths: the first segments are removed, and a prefix is added. */
    private record Shift(int removed, String prefix) {
        static final Shift NONE = new Shift(0, "");

        /** Returns a message whose target lacks the removed segments, and does not have the prefix yet. */
        DraftMessage withRest(DraftMessage message) {
            String rest = message.target().replaceFirst("^(/[^/?]*){" + removed + "}", "");
            return message.withTarget(rest.startsWith("/") ? rest : "/" + rest);
        }
    }

    /**
     * A draft whose targets are paths.
     *
     * @param baseUrl the text that comes before each target
     * @param routed the number of requests for which this server has a route
     */
    public record Localized(RequestDraft draft, String baseUrl, long routed) {
        public Localized with(RequestDraft other) {
            return new Localized(other, baseUrl, routed);
        }
    }

    /** Returns the text that comes before a path, or an empty string if the port is unknown. */
    public String baseUrl() {
        return baseUrl("");
    }

    /** Returns the base URL for requests that their author has sent to a host. */
    private String baseUrl(String host) {
        Optional<String> written = LOCAL_HOST.matcher(host).results().map(found -> found.group(1)).findFirst();
        return port.or(() -> written).or(() -> defaultPort).map("http://localhost:"::concat).orElse("");
    }

    /** Removes the hosts from a draft's URLs, and comments out the requests to other servers. */
    public Localized localize(RequestDraft draft) {
        Set<String> captured = draft.captured();
        Map<String, List<DraftMessage>> byHost = new LinkedHashMap<>();
        for (DraftRequest request : addressed(draft)) {
            Matcher url = url(request, draft);
            byHost.computeIfAbsent(url.group("host"), any -> new ArrayList<>()).add(local(request, url));
        }
        String host = byHost.keySet().stream().max(Comparator.comparing((String name) -> hasOwnPort(name))
                .thenComparingInt(name -> byHost.get(name).size())).orElse("");
        Shift shift = bestShift(byHost.getOrDefault(host, List.of()));
        Shift applied = showsUnknownPrefix(host, shift) ? Shift.NONE : shift;
        List<DraftRequest> requests = new ArrayList<>();
        for (DraftRequest request : draft.requests()) {
            Matcher url = url(request, draft);
            DraftMessage local = local(request, url);
            if (followsLink(url, captured)) {
                requests.add(request);
            } else if (url.group("host").equals(host) || url.group("host").isEmpty() || hasRoute(local, shift)) {
                requests.add(request.with(applied.withRest(local)));
            } else {
                requests.add(request.commentedOut("This request seems to go to another server."));
            }
        }
        RequestDraft localized = draft.with(requests);
        long routed = countRouted(localized.active().stream().map(DraftRequest::message).toList(),
                new Shift(shift.removed - applied.removed, shift.prefix));
        return new Localized(localized, baseUrl(host) + shift.prefix, routed);
    }

    /**
     * Returns true if URLs have a prefix that the routes lack, although they pass no gateway. The service then adds the
     * prefix in a way that the search for routes does not see.
     */
    private boolean showsUnknownPrefix(String host, Shift shift) {
        return hasOwnPort(host) && shift.removed > 0 && shift.prefix.isEmpty();
    }

    /** Returns true if all of a draft's URLs lead to this server as they are. */
    public boolean isAddressedBy(RequestDraft draft) {
        List<DraftMessage> messages = new ArrayList<>();
        for (DraftRequest request : addressed(draft)) {
            Matcher url = url(request, draft);
            if (!url.group("host").isEmpty() && !hasOwnPort(url.group("host"))) {
                return false;
            }
            messages.add(local(request, url));
        }
        Shift shift = bestShift(messages);
        return shift.equals(Shift.NONE) || addressed(draft).stream()
                .allMatch(request -> showsUnknownPrefix(url(request, draft).group("host"), shift));
    }

    private static List<DraftRequest> addressed(RequestDraft draft) {
        Set<String> captured = draft.captured();
        return draft.active().stream().filter(request -> !followsLink(url(request, draft), captured)).toList();
    }

    /** Returns true if a request's URL comes from an earlier reply, such as from its header {@code Location}. */
    private static boolean followsLink(Matcher url, Set<String> captured) {
        return Placeholders.in(url.group("host")).stream().anyMatch(captured::contains);
    }

    private boolean hasOwnPort(String host) {
        Optional<String> ownPort = port.or(() -> defaultPort);
        if (ownPort.isEmpty()) {
            return host.startsWith("localhost");
        }
        return host.endsWith(":" + ownPort.get());
    }

    private static DraftMessage local(DraftRequest request, Matcher url) {
        return request.message().withTarget(("/" + url.group("rest")).replaceFirst("^/+", "/"));
    }

    /** Parses a request's URL, in which the variables before the path are replaced if they have values. */
    private static Matcher url(DraftRequest request, RequestDraft draft) {
        String url = request.message().target();
        for (int i = 0; i < MAX_NESTED_VARIABLES && url.length() < MAX_EXPANDED_LENGTH; i++) {
            int end = parsed(url).end("host");
            url = Placeholders.ANY.matcher(url.substring(0, end)).replaceAll(variable -> Matcher.quoteReplacement(
                    valueOf(variable, draft))) + url.substring(end);
        }
        return parsed(url);
    }

    private static String valueOf(MatchResult variable, RequestDraft draft) {
        String value = draft.variables().getOrDefault(variable.group(1), variable.group());
        return value.length() < MAX_EXPANDED_LENGTH ? value : variable.group();
    }

    private static Matcher parsed(String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new IllegalStateException("the pattern must match any string, but not " + url);
        }
        return parts;
    }

    /** Returns the shift with which most requests have a route. If several are as good, it changes the least. */
    private Shift bestShift(List<DraftMessage> messages) {
        boolean hasContext =
                messages.stream().allMatch(message -> (message.path().text() + "/").startsWith(contextPath + "/"));
        Shift best = new Shift(0, hasContext ? "" : contextPath);
        long mostRouted = countRouted(messages, best);
        for (int removed = 0; removed <= MAX_REMOVED_SEGMENTS; removed++) {
            Shift removal = new Shift(removed, "");
            Map<String, Long> counts = routes.countByPrefix(messages.stream().map(removal::withRest).toList());
            for (String prefix : routes.prefixes()) {
                long routed = counts.getOrDefault(prefix, 0L);
                // A few requests may fit by accident, if the routes of the others are unknown.
                if (routed > mostRouted && 2 * routed > messages.size()) {
                    best = new Shift(removed, prefix);
                    mostRouted = routed;
                }
            }
        }
        return best;
    }

    private long countRouted(List<DraftMessage> messages, Shift shift) {
        return messages.stream().filter(message -> hasRoute(message, shift)).count();
    }

    private boolean hasRoute(DraftMessage message, Shift shift) {
        return routes.accepts(shift.prefix, shift.withRest(message));
    }
}
