package dev.heddle.harness.schedule.event;

import dev.heddle.harness.support.text.Escapes;
import dev.heddle.harness.support.text.RequestKinds;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The identity of a call in the sweep, in schedules, in failure signatures and in explanations. It contains no time and
 * no line number, so it survives most changes to the application.
 *
 * @param occurrence the 1-based position among the calls with this route that one request causes. Calls without a
 *     request are counted from the last request, or from the last break between them.
 * @param request the kind of client request that caused the call, or an empty string
 * @param methods the application's methods on the caller's stack, innermost first
 */
public record CallId(Route route, int occurrence, String request, List<String> methods) {
    private static final Pattern LINE = Pattern.compile("(?s)(?<caller>\\S+)(?: -> (?<peer>\\S+))?+ (?<purpose>.+?)"
            + " #(?<occurrence>[1-9][0-9]{0,8})(?: for (?<request>.+?))?(?: in (?<methods>\\S+))?");

    /**
     * The two ends of a call, and its purpose.
     *
     * @param peer the called node, or an empty string for a disk, a client, or a service without a node
     */
    public record Route(String caller, String peer, String purpose) {
        /** Returns true if both routes are equal, except for the case of their purposes, which SQL ignores. */
        public boolean matches(Route other) {
            return caller.equals(other.caller) && peer.equals(other.peer) && purpose.equalsIgnoreCase(other.purpose);
        }

        private String ends() {
            return peer.isEmpty() ? caller : caller + " -> " + peer;
        }
    }

    public CallId {
        methods = List.copyOf(methods);
    }

    /** Parses a {@link #line}. Returns empty if the text has another form. */
    public static Optional<CallId> parse(String text) {
        Matcher parts = LINE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Route route = new Route(parts.group("caller"), Objects.toString(parts.group("peer"), ""),
                Escapes.unescape(parts.group("purpose")));
        String request = Escapes.unescape(Objects.toString(parts.group("request"), ""));
        List<String> methods =
                parts.group("methods") == null ? List.of() : List.of(parts.group("methods").split(",", -1));
        return Optional.of(new CallId(route, Integer.parseInt(parts.group("occurrence")), request, methods));
    }

    /** Returns the text in schedules, such as {@code n1 -> db update wallets #2 for POST /transfers in Bank.add}. */
    public String line() {
        return route.ends() + " " + Escapes.escape(route.purpose) + " #" + occurrence
                + (request.isEmpty() ? "" : " for " + requestInLine())
                + (methods.isEmpty() ? "" : " in " + String.join(",", methods));
    }

    /** Escapes the last space before "in" if the end of the request would be read as the list of methods. */
    private String requestInLine() {
        String escaped = Escapes.escape(request);
        return methods.isEmpty() ? escaped.replaceFirst(" (?=in \\S++$)", "\\\\u0020") : escaped;
    }

    /** Returns the text in reports, such as {@code n1 -> db: update wallets #2 for POST /transfers}. */
    public String words() {
        return route.ends() + ": " + route.purpose + (occurrence == 1 ? "" : " #" + occurrence)
                + (request.isEmpty() ? "" : " for " + request);
    }

    /** Returns the identity that replicas share. Their names differ only in a trailing number. */
    public CallId onAnyReplica() {
        return new CallId(new Route(role(route.caller), role(route.peer), route.purpose), occurrence, request, methods);
    }

    /** Returns true if two different nodes have the same role. */
    public static boolean areReplicas(String node, String other) {
        return !node.equals(other) && role(node).equals(role(other));
    }

    /** Returns the most nodes that have one role, in their order. Of equal groups, it returns the first. */
    public static List<String> largestGroupOfReplicas(List<String> nodes) {
        return nodes.stream().collect(Collectors.groupingBy(CallId::role, LinkedHashMap::new, Collectors.toList()))
                .values().stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
    }

    private static String role(String node) {
        return node.replaceFirst("\\d+$", "*");
    }

    /** Returns this identity without its request, and with the given occurrence. */
    public CallId withoutRequest(int otherOccurrence) {
        return new CallId(route, otherOccurrence, "", methods);
    }

    /** Returns true if a replay may take an actual call for this one. Without a request, any request matches. */
    public boolean matches(CallId actual) {
        if (!route.matches(actual.route) || occurrence != actual.occurrence) {
            return false;
        }
        // Work that follows a reply is attributed to the request only briefly, so slower code can lose its request.
        boolean lostRequest = actual.request.isEmpty() && !methods.isEmpty() && methods.equals(actual.methods);
        // How general a kind is depends on the scenario's other requests.
        boolean sameKind = RequestKinds.covers(request, actual.request) || RequestKinds.covers(actual.request, request);
        return request.isEmpty() || sameKind || lostRequest;
    }

    /** Returns the number of this call's methods that an actual call lacks. It breaks ties between matching calls. */
    public long methodsMissingFrom(CallId actual) {
        return methods.stream().filter(method -> !actual.methods.contains(method)).count();
    }
}
