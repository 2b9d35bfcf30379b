package dev.heddle.requests.draft;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The order of handwritten requests. It stays the author's, except that values are created before they are used. */
public final class RequestOrder {
    private final RequestDraft draft;
    private final Source source;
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

    private RequestOrder(RequestDraft draft, Source source) {
        this.draft = draft;
        this.source = source;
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

    private void add(int index) {
        if (!visited.add(index)) {
            return;
        }
        DraftRequest request = draft.requests().get(index);
        if (request.isActive()) {
            if (source == Source.COLLECTION && request.has("POST") && request.message().path().isLogin()) {
                firstRegistration().ifPresent(this::add);
            }
            for (String variable : draft.needs(request)) {
                if (!provided.contains(variable)) {
                    firstProvider(variable).ifPresent(this::add);
                }
            }
            provided.addAll(request.provides());
        }
        ordered.add(request);
    }

    /** Returns the request that sets a variable. A read of a list finds nothing before a POST has added to it. */
    private Optional<Integer> firstProvider(String variable) {
        List<Integer> providers = successful().stream()
                .filter(index -> draft.requests().get(index).provides().contains(variable)).toList();
        return providers.stream().filter(index -> draft.requests().get(index).has("POST")).findFirst()
                .or(() -> providers.stream().findFirst());
    }

    private Optional<Integer> firstRegistration() {
        return successful().stream().filter(index -> isRegistration(draft.requests().get(index))).findFirst();
    }

    private boolean isRegistration(DraftRequest request) {
        boolean createsUser = request.message().path().noun().filter("user"::equals).isPresent()
                && request.message().body().contains("password")
                && draft.needs(request).stream().noneMatch(draft::isCaptured);
        return request.has("POST") && (request.message().path().isRegistration() || createsUser);
    }

    private List<Integer> successful() {
        return IntStream.range(0, draft.requests().size()).boxed()
                .filter(index -> IdLinks.expectsSuccess(draft.requests().get(index))).toList();
    }

    /** Moves to the end each deletion of a thing that is needed later, children first, and then the logout. */
    private List<DraftRequest> withDeletionsLast() {
        List<DraftRequest> kept = new ArrayList<>();
        List<DraftRequest> deletions = new ArrayList<>();
        List<DraftRequest> logouts = new ArrayList<>();
        for (int i = 0; i < ordered.size(); i++) {
            DraftRequest request = ordered.get(i);
            if (!request.isActive()) {
                kept.add(request);
            } else if (request.has("DELETE") && isNeededAfter(i)) {
                deletions.add(request);
            } else if (request.message().path().isLogout() && !hasLoginAfter(i)) {
                logouts.add(request);
            } else {
                kept.add(request);
            }
        }
        Collections.reverse(deletions);
        kept.addAll(deletions);
        kept.addAll(logouts);
        return kept;
    }

    private boolean isNeededAfter(int deletion) {
        List<String> segments = ordered.get(deletion).message().path().segments();
        List<String> deleted = Placeholders.in(segments.isEmpty() ? "" : segments.getLast());
        if (deleted.isEmpty() || !draft.isCaptured(deleted.get(0))) {
            return false;
        }
        for (DraftRequest later : ordered.subList(deletion + 1, ordered.size())) {
            if (IdLinks.expectsSuccess(later) && draft.needs(later).contains(deleted.get(0))) {
                return true;
            }
            if (later.provides().contains(deleted.get(0))) {
                return false;
            }
        }
        return false;
    }

    private boolean hasLoginAfter(int logout) {
        return ordered.subList(logout, ordered.size()).stream().anyMatch(later -> later.message().path().isLogin());
    }
}
