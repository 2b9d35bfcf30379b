package dev.heddle.requests.convert;

import dev.heddle.requests.draft.DraftMessage;
import dev.heddle.requests.draft.DraftRequest;
import dev.heddle.requests.draft.RequestDraft;
import dev.heddle.requests.route.HttpRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists routes as requests for the user to fill in. */
public final class RouteList {
    private RouteList() {}

    /** @param documentPaths the paths at which the service may serve an OpenAPI document */
    public static RequestDraft of(List<HttpRoute> routes, List<String> documentPaths) {
        Stream<DraftRequest> documents = documentPaths.stream().map(path -> DraftRequest.of(
                "If this is an OpenAPI document, the first run of init replaces this file with its requests",
                new DraftMessage("GET", path, List.of(), ""), List.of()));
        return new RequestDraft("the routes in the sources", Map.of(),
                Stream.concat(routes.stream().map(RouteList::request), documents).toList());
    }

    private static DraftRequest request(HttpRoute route) {
        List<String> headers = new ArrayList<>(route.headers().stream().map(name -> name + ": {{value}}").toList());
        boolean hasBody = route.method().matches("POST|PUT|PATCH");
        if (hasBody) {
            headers.add("Content-Type: application/json");
        }
        String target = route.target().replace("{", "{{").replace("}", "}}");
        DraftRequest request =
                DraftRequest.of("", new DraftMessage(route.method(), target, headers, hasBody ? "{}" : ""), List.of());
        if (!route.isMethodKnown()) {
            return request.commentedOut("The handler decides on the method, and on the rest of the path.");
        }
        // A GET that ends a session or the process would spoil the other requests.
        boolean isHarmless = !target.matches("(?i).*(log-?out|sign-?out|shutdown|stop|kill|crash|oups|error)/?");
        return route.isComplete() && isHarmless ? request : request.commentedOut("");
    }
}
