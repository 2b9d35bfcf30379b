package dev.heddle.requests.draft;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The order of handwritten requests. It stays the author's, except that values are created before they are used. */
public final class RequestOrder {
    private final RequestDraft draft;
    private final Source source;
    private final Set<String> captured;
    /** The request that sets each variable. A read of a list finds nothing before a POST has added to it. */
    private final Map<String, Integer> providers = new HashMap<>();
    private final Optional<Integer> registration;
    private final Set<Integer> visited = new HashSet<>();
    private final Set<String> provided = new HashSet<>();
    private final List<DraftRequest> ordered = new ArrayList<>();

    /** The kind of source, which tells how much its order means. */
    public enum Source {
        /** One request file. Its author has chosen the state that each request meets. */
        SINGLE_FILE,
        /** Requests that are grouped by topic, so a registration may come too late, and a deletion too early. */
        COLLECTION
    }

    /** A request that waits for the requests which provide its variables, and for a registration if it is a login. */
    private record Waiting(DraftRequest request, Iterator<String> variables) {}

    private RequestOrder(RequestDraft draft, Source source) {
        this.draft = draft;
        this.source = source;
        captured = draft.captured();
        List<DraftRequest> requests = draft.requests();
        List<Integer> successful = IntStream.range(0, requests.size()).boxed()
                .filter(index -> IdLinks.expectsSuccess(requests.get(index))).toList();
        Stream.concat(successful.stream().filter(index -> requests.get(index).has("POST")), successful.stream())
                .forEach(index -> requests.get(index).provides().forEach(name -> providers.putIfAbsent(name, index)));
        registration = successful.stream().filter(index -> isRegistration(requests.get(index))).findFirst();
    }

    static RequestDraft of(RequestDraft draft, Source source) {
        RequestOrder order = new RequestOrder(draft, source);
        IntStream.range(0, draft.requests().size()).forEach(order::add);
        if (source == Source.COLLECTION) {
            return draft.with(order.withDeletionsLast());
        }
        if (order.ordered.equals(draft.requests())) {
            return draft;
        }
        return new RequestDraft(draft.origin() + ", reordered to create each value before its use", draft.variables(),
                order.ordered);
    }

    /** Adds a request after those that it needs. Their chain may be too long for recursion. */
    private void add(int index) {
        Deque<Waiting> waiting = new ArrayDeque<>();
        visit(index, waiting);
        while (!waiting.isEmpty()) {
            Waiting next = waiting.peek();
            if (next.variables.hasNext()) {
                String variable = next.variables.next();
                if (!provided.contains(variable) && providers.containsKey(variable)) {
                    visit(providers.get(variable), waiting);
                }
            } else {
                provided.addAll(next.request.provides());
                ordered.add(waiting.pop().request);
            }
        }
    }

    private void visit(int index, Deque<Waiting> waiting) {
        if (!visited.add(index)) {
            return;
        }
        DraftRequest request = draft.requests().get(index);
        if (!request.isActive()) {
            ordered.add(request);
            return;
        }
        waiting.push(new Waiting(request, draft.needs(request).iterator()));
        if (source == Source.COLLECTION && request.has("POST") && request.message().path().isLogin()) {
            registration.ifPresent(first -> visit(first, waiting));
        }
    }

    private boolean isRegistration(DraftRequest request) {
        boolean createsUser = request.message().path().noun().filter("user"::equals).isPresent()
                && request.message().body().contains("password")
                && draft.needs(request).stream().noneMatch(captured::contains);
        return request.has("POST") && (request.message().path().isRegistration() || createsUser);
    }

    /** Moves to the end each deletion of a thing that is needed later, children first, and then the logout. */
    private List<DraftRequest> withDeletionsLast() {
        List<DraftRequest> kept = new ArrayList<>();
        List<DraftRequest> deletions = new ArrayList<>();
        List<DraftRequest> logouts = new ArrayList<>();
        Set<String> neededLater = new HashSet<>();
        boolean hasLaterLogin = false;
        for (DraftRequest request : ordered.reversed()) {
            UrlPath path = request.message().path();
            hasLaterLogin |= path.isLogin();
            if (!request.isActive()) {
                kept.add(request);
            } else if (request.has("DELETE") && deletedThing(path).filter(neededLater::contains).isPresent()) {
                deletions.add(request);
            } else if (path.isLogout() && !hasLaterLogin) {
                logouts.add(request);
            } else {
                kept.add(request);
            }
            request.provides().forEach(neededLater::remove);
            if (IdLinks.expectsSuccess(request)) {
                neededLater.addAll(draft.needs(request));
            }
        }
        return Stream.of(kept.reversed(), deletions, logouts.reversed()).flatMap(List::stream).toList();
    }

    /** Returns the captured variable that identifies the thing at a path. */
    private Optional<String> deletedThing(UrlPath path) {
        return Placeholders.in(path.last()).stream().findFirst().filter(captured::contains);
    }
}
