package dev.heddle.system.command;

import dev.heddle.api.HttpSession;
import java.util.HashMap;
import java.util.Map;

/** The calls that sessions have made in one execution, and the queries that read their effects back. */
public final class SessionCalls {
    /**
     * The query of a {@code ReadBack}.
     *
     * @param query a request as text, or a {@code Callable}
     * @param http the client that made the acknowledged call, or null if another library made it
     */
    public record Query(Object query, HttpSession http) {}

    /** The requests and queries, keyed by text. */
    private final Map<String, Object> byText = new HashMap<>();
    private final Map<Integer, HttpSession> clients = new HashMap<>();

    public void clear() {
        byText.clear();
        clients.clear();
    }

    /** @param http the built-in client that makes the call, or null */
    public void add(int operation, String text, Object request, HttpSession http) {
        byText.put(text, request);
        clients.put(operation, http);
    }

    /** Returns the request or the {@link Query} with the given text, or null. */
    public Object get(String text) {
        return byText.get(text);
    }

    /** Returns the text of a new command, which makes the client's machine run a query for one of its calls. */
    public String addQuery(int operation, Object query) {
        String text = (query instanceof String request ? request : "the query") + " (for call " + operation + ")";
        byText.put(text, new Query(query, clients.get(operation)));
        return text;
    }
}
