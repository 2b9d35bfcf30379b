package dev.heddle.requests.route;

import java.util.List;

/**
 * A route of a service.
 *
 * @param target the path, followed by the required query parameters; each parameter is written as {@code {name}}
 * @param headers the names of the required headers
 * @param isMethodKnown false if only the handler's code says which methods it accepts
 */
public record HttpRoute(String method, String target, List<String> headers, boolean isMethodKnown) {

    HttpRoute(String method, String target) {
        this(method, target, List.of());
    }

    HttpRoute(String method, String target, List<String> headers) {
        this(method, target, headers, true);
    }

    /** Returns a route whose handler decides which methods it accepts. It is listed as a GET. */
    static HttpRoute withUnknownMethod(String target) {
        return new HttpRoute("GET", target, List.of(), false);
    }

    /** Returns true for a GET that needs no value from the user. */
    public boolean isComplete() {
        return isMethodKnown && method.equals("GET") && !target.contains("{") && headers.isEmpty();
    }

    public HttpRoute below(String prefix) {
        return new HttpRoute(method, join(prefix, target), headers, isMethodKnown);
    }

    /** Joins two parts of a path with exactly one slash. The result starts with a slash. */
    static String join(String prefix, String rest) {
        boolean addsSegment = !rest.isEmpty() && !rest.startsWith("?");
        return ("/" + prefix + (addsSegment ? "/" : "") + rest).replaceAll("/+", "/");
    }
}
