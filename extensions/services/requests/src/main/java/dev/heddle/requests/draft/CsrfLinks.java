package dev.heddle.requests.draft;

import dev.heddle.requests.draft.RequestDraft.SeenReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Passes a {@link CsrfToken} on to a draft's requests, as a browser's page would. A read fetches the token at first,
 * and again after each login, because a new session gets a new token.
 */
public final class CsrfLinks {
    private static final String VARIABLE = "csrfToken";

    private final RequestDraft draft;
    private final Set<String> captured;
    private final List<SeenReply> replies;
    private final Map<Integer, SeenReply> successes;

    /** The request whose reply has the token. */
    private record TokenSource(DraftRequest request, CsrfToken token) {}

    /**
     * @param replies the reply to each active request, even if it has failed
     * @param successes the successful replies, by the index of their request among the active ones
     */
    public CsrfLinks(RequestDraft draft, List<SeenReply> replies, Map<Integer, SeenReply> successes) {
        this.draft = draft;
        this.captured = draft.captured();
        this.replies = replies;
        this.successes = successes;
    }

    /**
     * Returns the draft with the token. Returns empty if no reply has a token, or if the draft needs none.
     *
     * @param header the header in which the service expects the token, if that is known
     */
    public Optional<RequestDraft> linked(Optional<String> header) {
        if (draft.requests().stream().noneMatch(CsrfLinks::writes) || passesToken()) {
            return Optional.empty();
        }
        return source().map(source -> link(source, header.orElse(source.token.header())));
    }

    private boolean passesToken() {
        return captured.contains(VARIABLE) || draft.active().stream().flatMap(request -> request.uses().stream())
                .anyMatch(variable -> variable.matches("(?i).*[cx]srf.*") && captured.contains(variable));
    }

    private Optional<TokenSource> source() {
        List<DraftRequest> active = draft.active();
        List<TokenSource> others = new ArrayList<>();
        List<DraftRequest> reads = new ArrayList<>();
        for (int i = 0; i < Math.min(active.size(), replies.size()); i++) {
            DraftRequest request = active.get(i);
            Optional<TokenSource> source = CsrfToken.in(replies.get(i)).map(token -> new TokenSource(request, token));
            boolean canComeFirst = request.has("GET") && successes.containsKey(i)
                    && draft.needs(request).stream().noneMatch(captured::contains);
            if (canComeFirst && source.isPresent()) {
                return source;
            }
            if (canComeFirst) {
                reads.add(request);
            }
            source.ifPresent(others::add);
        }
        for (TokenSource other : others) {
            if (isLogin(other.request) && successes.containsKey(active.indexOf(other.request))) {
                return Optional.of(other);
            }
        }
        // A cookie is set only once, perhaps by a refusal. So the read that now comes first will get it.
        return others.stream().map(TokenSource::token).filter(token -> !token.isInBody()).findFirst()
                .flatMap(token -> reads.stream().findFirst().map(read -> new TokenSource(read, token)));
    }

    private RequestDraft link(TokenSource source, String header) {
        ReplyCapture capture = new ReplyCapture(VARIABLE, source.token.expression(), Optional.empty());
        List<DraftRequest> fetch = source.request.has("GET")
                ? List.of(DraftRequest.of("Get a CSRF token", source.request.message(), List.of(capture)))
                : List.of();
        List<DraftRequest> requests = new ArrayList<>(fetch);
        boolean isLoggedIn = false;
        for (DraftRequest request : draft.requests()) {
            // A request that is refused repeats the requests that supply its tokens. So that a read repeats its login,
            // too, it sends the token, which the login may supply.
            boolean sendsToken = isLoggedIn || (writes(request) && !fetch.isEmpty());
            DraftRequest linked = sendsToken
                    ? request.with(request.message().withHeader(header, Placeholders.of(VARIABLE)))
                    : request;
            if (isLogin(request)) {
                requests.add(
                        linked.withCaptures(Stream.concat(linked.captures().stream(), Stream.of(capture)).toList()));
                requests.addAll(fetch);
                isLoggedIn = true;
            } else {
                requests.add(linked);
            }
        }
        return draft.with(requests);
    }

    private static boolean writes(DraftRequest request) {
        return !request.message().method().matches("GET|HEAD|OPTIONS");
    }

    private static boolean isLogin(DraftRequest request) {
        return request.isActive() && request.has("POST") && request.message().path().isLogin();
    }
}
